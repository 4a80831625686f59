; made from 5e29b0fb90262375b221ad6a3513be21b70623623d898e8b6b01f5aee4070c54
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define internal fastcc void @check_step_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 16
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %7, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp eq i64 %10, 0
  br i1 %11, label %12, label %14
12:
  %13 = phi i64 [ %123, %105 ], [ 1, %4 ]
  store i64 %13, ptr %0, align 8
  ret void
14:
  %15 = inttoptr i64 %1 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %1, 296
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = icmp slt i64 %16, 4
  br i1 %20, label %32, label %21
21:
  %22 = phi i64 [ %30, %21 ], [ 4, %14 ]
  %23 = phi i64 [ %22, %21 ], [ 0, %14 ]
  %24 = shl nsw i64 %23, 3
  %25 = add nsw i64 %24, %3
  %26 = add nsw i64 %24, %19
  %27 = inttoptr i64 %25 to ptr
  %28 = load <4 x i64>, ptr %27, align 8
  %29 = inttoptr i64 %26 to ptr
  store <4 x i64> %28, ptr %29, align 8
  %30 = add nuw nsw i64 %22, 4
  %31 = icmp sgt i64 %30, %16
  br i1 %31, label %32, label %21
32:
  %33 = phi i64 [ 0, %14 ], [ %22, %21 ]
  %34 = and i64 %16, 2
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %44, label %36
36:
  %37 = shl nsw i64 %33, 3
  %38 = add nsw i64 %37, %3
  %39 = add nsw i64 %37, %19
  %40 = inttoptr i64 %38 to ptr
  %41 = load <2 x i64>, ptr %40, align 8
  %42 = inttoptr i64 %39 to ptr
  store <2 x i64> %41, ptr %42, align 8
  %43 = or disjoint i64 %33, 2
  br label %44
44:
  %45 = phi i64 [ %43, %36 ], [ %33, %32 ]
  %46 = and i64 %16, 1
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %55, label %48
48:
  %49 = shl i64 %45, 3
  %50 = add i64 %49, %3
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %49, %19
  %54 = inttoptr i64 %53 to ptr
  store i64 %52, ptr %54, align 8
  br label %55
55:
  %56 = shl nsw i64 %16, 3
  %57 = add nsw i64 %19, %56
  br i1 %20, label %69, label %58
58:
  %59 = phi i64 [ %67, %58 ], [ 4, %55 ]
  %60 = phi i64 [ %59, %58 ], [ 0, %55 ]
  %61 = shl nsw i64 %60, 3
  %62 = add nsw i64 %61, %2
  %63 = add nsw i64 %61, %57
  %64 = inttoptr i64 %62 to ptr
  %65 = load <4 x i64>, ptr %64, align 8
  %66 = inttoptr i64 %63 to ptr
  store <4 x i64> %65, ptr %66, align 8
  %67 = add nuw nsw i64 %59, 4
  %68 = icmp sgt i64 %67, %16
  br i1 %68, label %69, label %58
69:
  %70 = phi i64 [ 0, %55 ], [ %59, %58 ]
  br i1 %35, label %79, label %71
71:
  %72 = shl nsw i64 %70, 3
  %73 = add nsw i64 %72, %2
  %74 = add nsw i64 %72, %57
  %75 = inttoptr i64 %73 to ptr
  %76 = load <2 x i64>, ptr %75, align 8
  %77 = inttoptr i64 %74 to ptr
  store <2 x i64> %76, ptr %77, align 8
  %78 = or disjoint i64 %70, 2
  br label %79
79:
  %80 = phi i64 [ %78, %71 ], [ %70, %69 ]
  br i1 %47, label %88, label %81
81:
  %82 = shl i64 %80, 3
  %83 = add i64 %82, %2
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add i64 %82, %57
  %87 = inttoptr i64 %86 to ptr
  store i64 %85, ptr %87, align 8
  br label %88
88:
  %89 = add i64 %1, 304
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %1, 256
  %93 = inttoptr i64 %92 to ptr
  %94 = load i64, ptr %93, align 8
  %95 = add i64 %1, 264
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  br label %98
98:
  %99 = phi i64 [ 0, %88 ], [ %100, %98 ]
  %100 = add nuw nsw i64 %99, 1
  %101 = shl i64 %99, 3
  %102 = add i64 %101, %97
  %103 = inttoptr i64 %102 to ptr
  store i64 0, ptr %103, align 8
  %104 = icmp eq i64 %100, 4
  br i1 %104, label %105, label %98
105:
  %106 = load i64, ptr %6, align 8
  %107 = add i64 %106, 32
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = load i64, ptr %96, align 8
  %111 = inttoptr i64 %109 to ptr
  %112 = tail call i64 %111(i64 %19, i64 %91, i64 1, i64 %94, i64 %110)
  %113 = load i64, ptr %96, align 8
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add i64 %1, 184
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, %115
  store i64 %119, ptr %117, align 8
  %120 = icmp eq i64 %112, 0
  %121 = icmp eq i64 %115, 0
  %122 = select i1 %120, i1 %121, i1 false
  %123 = select i1 %122, i64 -1, i64 %112
  br label %12
}
define internal fastcc void @saturate_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca ptr, align 8
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
  %7 = alloca i64, align 8
  store i64 0, ptr %7, align 8
  %8 = alloca ptr, align 8
  %9 = inttoptr i64 %1 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %1, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %1, 280
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %1, 272
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %1, 232
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %1, 240
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = mul nsw i64 %13, %10
  %27 = icmp slt i64 %26, 4
  br i1 %27, label %39, label %28
28:
  %29 = phi i64 [ %37, %28 ], [ 4, %4 ]
  %30 = phi i64 [ %29, %28 ], [ 0, %4 ]
  %31 = shl nsw i64 %30, 3
  %32 = add nsw i64 %31, %22
  %33 = add nsw i64 %31, %25
  %34 = inttoptr i64 %32 to ptr
  %35 = load <4 x i64>, ptr %34, align 8
  %36 = inttoptr i64 %33 to ptr
  store <4 x i64> %35, ptr %36, align 8
  %37 = add nuw nsw i64 %29, 4
  %38 = icmp sgt i64 %37, %26
  br i1 %38, label %39, label %28
39:
  %40 = phi i64 [ 0, %4 ], [ %29, %28 ]
  %41 = and i64 %26, 2
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %51, label %43
43:
  %44 = shl nsw i64 %40, 3
  %45 = add nsw i64 %44, %22
  %46 = add nsw i64 %44, %25
  %47 = inttoptr i64 %45 to ptr
  %48 = load <2 x i64>, ptr %47, align 8
  %49 = inttoptr i64 %46 to ptr
  store <2 x i64> %48, ptr %49, align 8
  %50 = or disjoint i64 %40, 2
  br label %51
51:
  %52 = phi i64 [ %50, %43 ], [ %40, %39 ]
  %53 = and i64 %26, 1
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %62, label %55
55:
  %56 = shl i64 %52, 3
  %57 = add i64 %56, %22
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = add i64 %56, %25
  %61 = inttoptr i64 %60 to ptr
  store i64 %59, ptr %61, align 8
  br label %62
62:
  %63 = icmp eq i64 %3, 0
  %64 = icmp slt i64 %10, 4
  %65 = and i64 %10, 2
  %66 = icmp eq i64 %65, 0
  %67 = and i64 %10, 1
  %68 = icmp eq i64 %67, 0
  %69 = icmp slt i64 %13, 1
  %70 = add i64 %1, 48
  %71 = inttoptr i64 %70 to ptr
  %72 = add i64 %1, 96
  %73 = inttoptr i64 %72 to ptr
  %74 = shl nsw i64 %10, 3
  %75 = icmp sgt i64 %10, 3
  %76 = inttoptr i64 %19 to ptr
  %77 = tail call i64 @llvm.usub.sat.i64(i64 %10, i64 12)
  %78 = icmp samesign ult i64 %10, 13
  %79 = shl nsw i64 %77, 3
  %80 = add nsw i64 %19, %79
  %81 = sub nsw i64 %10, %77
  %82 = add nsw i64 %81, -4
  %83 = inttoptr i64 %80 to ptr
  %84 = shl i64 %82, 2
  %85 = and i64 %84, -8
  %86 = add i64 %85, %80
  %87 = inttoptr i64 %86 to ptr
  %88 = shl i64 %82, 3
  %89 = add i64 %88, %80
  %90 = inttoptr i64 %89 to ptr
  %91 = add i64 %1, 8
  %92 = inttoptr i64 %91 to ptr
  %93 = add i64 %74, 32
  %94 = inttoptr i64 %2 to ptr
  %95 = inttoptr i64 %16 to ptr
  %96 = add nsw i64 %79, %2
  %97 = add nsw i64 %79, %16
  %98 = inttoptr i64 %96 to ptr
  %99 = add i64 %85, %96
  %100 = inttoptr i64 %99 to ptr
  %101 = add i64 %88, %96
  %102 = inttoptr i64 %101 to ptr
  %103 = inttoptr i64 %97 to ptr
  %104 = add i64 %85, %97
  %105 = inttoptr i64 %104 to ptr
  %106 = add i64 %88, %97
  %107 = inttoptr i64 %106 to ptr
  %108 = add i64 %1, 24
  %109 = inttoptr i64 %108 to ptr
  %110 = add i64 %1, 304
  %111 = inttoptr i64 %110 to ptr
  %112 = add i64 %1, 32
  %113 = inttoptr i64 %112 to ptr
  br label %114
114:
  %115 = phi i64 [ 32, %62 ], [ %443, %437 ]
  %116 = phi i1 [ %63, %62 ], [ false, %437 ]
  %117 = icmp eq i64 %115, 0
  br i1 %117, label %245, label %442
118:
  br i1 %75, label %119, label %176
119:
  br i1 %78, label %153, label %120
120:
  %121 = phi i64 [ %151, %120 ], [ 0, %119 ]
  %122 = phi i64 [ %150, %120 ], [ 0, %119 ]
  %123 = shl nsw i64 %121, 3
  %124 = add nsw i64 %123, %19
  %125 = add nsw i64 %123, %507
  %126 = inttoptr i64 %124 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  %128 = add i64 %124, 32
  %129 = inttoptr i64 %128 to ptr
  %130 = load <4 x i64>, ptr %129, align 8
  %131 = add i64 %124, 64
  %132 = inttoptr i64 %131 to ptr
  %133 = load <4 x i64>, ptr %132, align 8
  %134 = inttoptr i64 %125 to ptr
  %135 = load <4 x i64>, ptr %134, align 8
  %136 = add i64 %125, 32
  %137 = inttoptr i64 %136 to ptr
  %138 = load <4 x i64>, ptr %137, align 8
  %139 = add i64 %125, 64
  %140 = inttoptr i64 %139 to ptr
  %141 = load <4 x i64>, ptr %140, align 8
  %142 = icmp ne <4 x i64> %127, %135
  %143 = icmp ne <4 x i64> %130, %138
  %144 = or <4 x i1> %142, %143
  %145 = icmp ne <4 x i64> %133, %141
  %146 = or <4 x i1> %144, %145
  %147 = bitcast <4 x i1> %146 to i4
  %148 = icmp ne i4 %147, 0
  %149 = zext i1 %148 to i64
  %150 = or i64 %122, %149
  %151 = add nuw nsw i64 %121, 12
  %152 = icmp slt i64 %151, %77
  br i1 %152, label %120, label %153
153:
  %154 = phi i64 [ 0, %119 ], [ %150, %120 ]
  %155 = add nsw i64 %507, %79
  %156 = load <4 x i64>, ptr %83, align 8
  %157 = load <4 x i64>, ptr %87, align 8
  %158 = load <4 x i64>, ptr %90, align 8
  %159 = inttoptr i64 %155 to ptr
  %160 = load <4 x i64>, ptr %159, align 8
  %161 = add i64 %155, %85
  %162 = inttoptr i64 %161 to ptr
  %163 = load <4 x i64>, ptr %162, align 8
  %164 = add i64 %155, %88
  %165 = inttoptr i64 %164 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = icmp ne <4 x i64> %156, %160
  %168 = icmp ne <4 x i64> %157, %163
  %169 = or <4 x i1> %167, %168
  %170 = icmp ne <4 x i64> %158, %166
  %171 = or <4 x i1> %169, %170
  %172 = bitcast <4 x i1> %171 to i4
  %173 = icmp ne i4 %172, 0
  %174 = zext i1 %173 to i64
  %175 = or i64 %154, %174
  br label %197
176:
  br i1 %66, label %184, label %177
177:
  %178 = load <2 x i64>, ptr %76, align 8
  %179 = inttoptr i64 %507 to ptr
  %180 = load <2 x i64>, ptr %179, align 8
  %181 = icmp ne <2 x i64> %178, %180
  %182 = bitcast <2 x i1> %181 to i2
  %183 = zext i2 %182 to i64
  br label %184
184:
  %185 = phi i64 [ %183, %177 ], [ 0, %176 ]
  %186 = phi i64 [ 16, %177 ], [ 0, %176 ]
  br i1 %68, label %197, label %187
187:
  %188 = add i64 %186, %19
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = add i64 %186, %507
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp ne i64 %190, %193
  %195 = zext i1 %194 to i64
  %196 = or i64 %185, %195
  br label %197
197:
  %198 = phi i64 [ %175, %153 ], [ %196, %187 ], [ %185, %184 ]
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %440, label %200
200:
  br i1 %64, label %212, label %201
201:
  %202 = phi i64 [ %210, %201 ], [ 4, %200 ]
  %203 = phi i64 [ %202, %201 ], [ 0, %200 ]
  %204 = shl nsw i64 %203, 3
  %205 = add nsw i64 %204, %19
  %206 = add nsw i64 %204, %507
  %207 = inttoptr i64 %205 to ptr
  %208 = load <4 x i64>, ptr %207, align 8
  %209 = inttoptr i64 %206 to ptr
  store <4 x i64> %208, ptr %209, align 8
  %210 = add nuw nsw i64 %202, 4
  %211 = icmp sgt i64 %210, %10
  br i1 %211, label %212, label %201
212:
  %213 = phi i64 [ 0, %200 ], [ %202, %201 ]
  br i1 %66, label %222, label %214
214:
  %215 = shl nsw i64 %213, 3
  %216 = add nsw i64 %215, %19
  %217 = add nsw i64 %215, %507
  %218 = inttoptr i64 %216 to ptr
  %219 = load <2 x i64>, ptr %218, align 8
  %220 = inttoptr i64 %217 to ptr
  store <2 x i64> %219, ptr %220, align 8
  %221 = or disjoint i64 %213, 2
  br label %222
222:
  %223 = phi i64 [ %221, %214 ], [ %213, %212 ]
  br i1 %68, label %231, label %224
224:
  %225 = shl i64 %223, 3
  %226 = add i64 %225, %19
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = add i64 %225, %507
  %230 = inttoptr i64 %229 to ptr
  store i64 %228, ptr %230, align 8
  br label %231
231:
  %232 = load i64, ptr %71, align 8
  %233 = add nsw i64 %232, %478
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = or i64 %235, 4
  store i64 0, ptr %6, align 8
  call fastcc void @find_entry_3(ptr %6, i64 %1, i64 %19, i64 %236)
  %237 = load i64, ptr %6, align 8
  %238 = add i64 %237, 16
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = icmp sgt i64 %240, 0
  br i1 %241, label %508, label %242
242:
  %243 = phi i64 [ %515, %508 ], [ %240, %231 ]
  %244 = icmp eq i64 %243, 0
  br i1 %244, label %440, label %245
245:
  %246 = phi i64 [ %243, %242 ], [ -2, %114 ], [ 0, %437 ]
  store i64 %246, ptr %0, align 8
  ret void
247:
  br i1 %75, label %248, label %299
248:
  br i1 %78, label %282, label %249
249:
  %250 = phi i64 [ %280, %249 ], [ 0, %248 ]
  %251 = phi i64 [ %279, %249 ], [ 0, %248 ]
  %252 = shl nsw i64 %250, 3
  %253 = add nsw i64 %252, %2
  %254 = add nsw i64 %252, %16
  %255 = inttoptr i64 %253 to ptr
  %256 = load <4 x i64>, ptr %255, align 8
  %257 = add i64 %253, 32
  %258 = inttoptr i64 %257 to ptr
  %259 = load <4 x i64>, ptr %258, align 8
  %260 = add i64 %253, 64
  %261 = inttoptr i64 %260 to ptr
  %262 = load <4 x i64>, ptr %261, align 8
  %263 = inttoptr i64 %254 to ptr
  %264 = load <4 x i64>, ptr %263, align 8
  %265 = add i64 %254, 32
  %266 = inttoptr i64 %265 to ptr
  %267 = load <4 x i64>, ptr %266, align 8
  %268 = add i64 %254, 64
  %269 = inttoptr i64 %268 to ptr
  %270 = load <4 x i64>, ptr %269, align 8
  %271 = icmp ne <4 x i64> %256, %264
  %272 = icmp ne <4 x i64> %259, %267
  %273 = or <4 x i1> %271, %272
  %274 = icmp ne <4 x i64> %262, %270
  %275 = or <4 x i1> %273, %274
  %276 = bitcast <4 x i1> %275 to i4
  %277 = icmp ne i4 %276, 0
  %278 = zext i1 %277 to i64
  %279 = or i64 %251, %278
  %280 = add nuw nsw i64 %250, 12
  %281 = icmp slt i64 %280, %77
  br i1 %281, label %249, label %282
282:
  %283 = phi i64 [ 0, %248 ], [ %279, %249 ]
  %284 = load <4 x i64>, ptr %98, align 8
  %285 = load <4 x i64>, ptr %100, align 8
  %286 = load <4 x i64>, ptr %102, align 8
  %287 = load <4 x i64>, ptr %103, align 8
  %288 = load <4 x i64>, ptr %105, align 8
  %289 = load <4 x i64>, ptr %107, align 8
  %290 = icmp ne <4 x i64> %284, %287
  %291 = icmp ne <4 x i64> %285, %288
  %292 = or <4 x i1> %290, %291
  %293 = icmp ne <4 x i64> %286, %289
  %294 = or <4 x i1> %292, %293
  %295 = bitcast <4 x i1> %294 to i4
  %296 = icmp ne i4 %295, 0
  %297 = zext i1 %296 to i64
  %298 = or i64 %283, %297
  br label %319
299:
  br i1 %66, label %306, label %300
300:
  %301 = load <2 x i64>, ptr %94, align 8
  %302 = load <2 x i64>, ptr %95, align 8
  %303 = icmp ne <2 x i64> %301, %302
  %304 = bitcast <2 x i1> %303 to i2
  %305 = zext i2 %304 to i64
  br label %306
306:
  %307 = phi i64 [ %305, %300 ], [ 0, %299 ]
  %308 = phi i64 [ 16, %300 ], [ 0, %299 ]
  br i1 %68, label %319, label %309
309:
  %310 = add i64 %308, %2
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = add i64 %308, %16
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = icmp ne i64 %312, %315
  %317 = zext i1 %316 to i64
  %318 = or i64 %307, %317
  br label %319
319:
  %320 = phi i64 [ %298, %282 ], [ %318, %309 ], [ %307, %306 ]
  %321 = icmp eq i64 %320, 0
  br i1 %321, label %365, label %322
322:
  call fastcc void @discard_2(ptr %8, i64 %1, i64 %2)
  %323 = load i64, ptr %109, align 8
  %324 = load i64, ptr %111, align 8
  %325 = load i64, ptr %113, align 8
  %326 = inttoptr i64 %323 to ptr
  %327 = tail call i64 %326(i64 %2, i64 %324, i64 %325)
  %328 = load i64, ptr %111, align 8
  %329 = load i64, ptr %9, align 8
  %330 = icmp slt i64 %329, 4
  br i1 %330, label %342, label %331
331:
  %332 = phi i64 [ %340, %331 ], [ 4, %322 ]
  %333 = phi i64 [ %332, %331 ], [ 0, %322 ]
  %334 = shl nsw i64 %333, 3
  %335 = add nsw i64 %334, %328
  %336 = add nsw i64 %334, %2
  %337 = inttoptr i64 %335 to ptr
  %338 = load <4 x i64>, ptr %337, align 8
  %339 = inttoptr i64 %336 to ptr
  store <4 x i64> %338, ptr %339, align 8
  %340 = add nuw nsw i64 %332, 4
  %341 = icmp sgt i64 %340, %329
  br i1 %341, label %342, label %331
342:
  %343 = phi i64 [ 0, %322 ], [ %332, %331 ]
  %344 = and i64 %329, 2
  %345 = icmp eq i64 %344, 0
  br i1 %345, label %354, label %346
346:
  %347 = shl nsw i64 %343, 3
  %348 = add nsw i64 %347, %328
  %349 = add nsw i64 %347, %2
  %350 = inttoptr i64 %348 to ptr
  %351 = load <2 x i64>, ptr %350, align 8
  %352 = inttoptr i64 %349 to ptr
  store <2 x i64> %351, ptr %352, align 8
  %353 = or disjoint i64 %343, 2
  br label %354
354:
  %355 = phi i64 [ %353, %346 ], [ %343, %342 ]
  %356 = and i64 %329, 1
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %365, label %358
358:
  %359 = shl i64 %355, 3
  %360 = add i64 %359, %328
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = add i64 %359, %2
  %364 = inttoptr i64 %363 to ptr
  store i64 %362, ptr %364, align 8
  br label %365
365:
  br i1 %75, label %366, label %417
366:
  br i1 %78, label %400, label %367
367:
  %368 = phi i64 [ %398, %367 ], [ 0, %366 ]
  %369 = phi i64 [ %397, %367 ], [ 0, %366 ]
  %370 = shl nsw i64 %368, 3
  %371 = add nsw i64 %370, %2
  %372 = add nsw i64 %370, %16
  %373 = inttoptr i64 %371 to ptr
  %374 = load <4 x i64>, ptr %373, align 8
  %375 = add i64 %371, 32
  %376 = inttoptr i64 %375 to ptr
  %377 = load <4 x i64>, ptr %376, align 8
  %378 = add i64 %371, 64
  %379 = inttoptr i64 %378 to ptr
  %380 = load <4 x i64>, ptr %379, align 8
  %381 = inttoptr i64 %372 to ptr
  %382 = load <4 x i64>, ptr %381, align 8
  %383 = add i64 %372, 32
  %384 = inttoptr i64 %383 to ptr
  %385 = load <4 x i64>, ptr %384, align 8
  %386 = add i64 %372, 64
  %387 = inttoptr i64 %386 to ptr
  %388 = load <4 x i64>, ptr %387, align 8
  %389 = icmp ne <4 x i64> %374, %382
  %390 = icmp ne <4 x i64> %377, %385
  %391 = or <4 x i1> %389, %390
  %392 = icmp ne <4 x i64> %380, %388
  %393 = or <4 x i1> %391, %392
  %394 = bitcast <4 x i1> %393 to i4
  %395 = icmp ne i4 %394, 0
  %396 = zext i1 %395 to i64
  %397 = or i64 %369, %396
  %398 = add nuw nsw i64 %368, 12
  %399 = icmp slt i64 %398, %77
  br i1 %399, label %367, label %400
400:
  %401 = phi i64 [ 0, %366 ], [ %397, %367 ]
  %402 = load <4 x i64>, ptr %98, align 8
  %403 = load <4 x i64>, ptr %100, align 8
  %404 = load <4 x i64>, ptr %102, align 8
  %405 = load <4 x i64>, ptr %103, align 8
  %406 = load <4 x i64>, ptr %105, align 8
  %407 = load <4 x i64>, ptr %107, align 8
  %408 = icmp ne <4 x i64> %402, %405
  %409 = icmp ne <4 x i64> %403, %406
  %410 = or <4 x i1> %408, %409
  %411 = icmp ne <4 x i64> %404, %407
  %412 = or <4 x i1> %410, %411
  %413 = bitcast <4 x i1> %412 to i4
  %414 = icmp ne i4 %413, 0
  %415 = zext i1 %414 to i64
  %416 = or i64 %401, %415
  br label %437
417:
  br i1 %66, label %424, label %418
418:
  %419 = load <2 x i64>, ptr %94, align 8
  %420 = load <2 x i64>, ptr %95, align 8
  %421 = icmp ne <2 x i64> %419, %420
  %422 = bitcast <2 x i1> %421 to i2
  %423 = zext i2 %422 to i64
  br label %424
424:
  %425 = phi i64 [ %423, %418 ], [ 0, %417 ]
  %426 = phi i64 [ 16, %418 ], [ 0, %417 ]
  br i1 %68, label %437, label %427
427:
  %428 = add i64 %426, %2
  %429 = inttoptr i64 %428 to ptr
  %430 = load i64, ptr %429, align 8
  %431 = add i64 %426, %16
  %432 = inttoptr i64 %431 to ptr
  %433 = load i64, ptr %432, align 8
  %434 = icmp ne i64 %430, %433
  %435 = zext i1 %434 to i64
  %436 = or i64 %425, %435
  br label %437
437:
  %438 = phi i64 [ %416, %400 ], [ %436, %427 ], [ %425, %424 ]
  %439 = icmp eq i64 %438, 0
  br i1 %439, label %245, label %114
440:
  %441 = icmp eq i64 %13, %477
  br i1 %441, label %247, label %475
442:
  %443 = add nsw i64 %115, -1
  br i1 %64, label %455, label %444
444:
  %445 = phi i64 [ %453, %444 ], [ 4, %442 ]
  %446 = phi i64 [ %445, %444 ], [ 0, %442 ]
  %447 = shl nsw i64 %446, 3
  %448 = add nsw i64 %447, %2
  %449 = add nsw i64 %447, %16
  %450 = inttoptr i64 %448 to ptr
  %451 = load <4 x i64>, ptr %450, align 8
  %452 = inttoptr i64 %449 to ptr
  store <4 x i64> %451, ptr %452, align 8
  %453 = add nuw nsw i64 %445, 4
  %454 = icmp sgt i64 %453, %10
  br i1 %454, label %455, label %444
455:
  %456 = phi i64 [ 0, %442 ], [ %445, %444 ]
  br i1 %66, label %465, label %457
457:
  %458 = shl nsw i64 %456, 3
  %459 = add nsw i64 %458, %2
  %460 = add nsw i64 %458, %16
  %461 = inttoptr i64 %459 to ptr
  %462 = load <2 x i64>, ptr %461, align 8
  %463 = inttoptr i64 %460 to ptr
  store <2 x i64> %462, ptr %463, align 8
  %464 = or disjoint i64 %456, 2
  br label %465
465:
  %466 = phi i64 [ %464, %457 ], [ %456, %455 ]
  br i1 %68, label %474, label %467
467:
  %468 = shl i64 %466, 3
  %469 = add i64 %468, %2
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = add i64 %468, %16
  %473 = inttoptr i64 %472 to ptr
  store i64 %471, ptr %473, align 8
  br label %474
474:
  br i1 %69, label %247, label %475
475:
  %476 = phi i64 [ %477, %440 ], [ 0, %474 ]
  %477 = add nuw nsw i64 %476, 1
  %478 = mul nuw nsw i64 %476, 24
  %479 = load i64, ptr %71, align 8
  %480 = add nsw i64 %479, %478
  %481 = add i64 %480, 8
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = load i64, ptr %9, align 8
  %485 = icmp slt i64 %484, 1
  br i1 %485, label %486, label %490
486:
  %487 = load i64, ptr %73, align 8
  %488 = icmp eq i64 %487, 2
  br i1 %488, label %504, label %489
489:
  call fastcc void @select_inbox_11(ptr %5, i64 %1, i64 %480, i64 %16, i64 %19, i64 1)
  br label %504
490:
  %491 = phi i64 [ %492, %490 ], [ 0, %475 ]
  %492 = add nuw nsw i64 %491, 1
  %493 = shl i64 %491, 3
  %494 = add i64 %493, %16
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = add i64 %493, %483
  %498 = inttoptr i64 %497 to ptr
  %499 = load i64, ptr %498, align 8
  %500 = and i64 %499, %496
  %501 = add i64 %493, %19
  %502 = inttoptr i64 %501 to ptr
  store i64 %500, ptr %502, align 8
  %503 = icmp eq i64 %484, %492
  br i1 %503, label %486, label %490
504:
  %505 = load i64, ptr %24, align 8
  %506 = mul nsw i64 %476, %74
  %507 = add nsw i64 %505, %506
  br i1 %116, label %200, label %118
508:
  %509 = load i64, ptr %9, align 8
  %510 = load i64, ptr %92, align 8
  %511 = add i64 %510, %509
  %512 = shl i64 %511, 3
  %513 = add i64 %93, %237
  %514 = add i64 %513, %512
  store i64 0, ptr %7, align 8
  call fastcc void @deliver_4(ptr %7, i64 %1, i64 %514, i64 %2)
  %515 = load i64, ptr %7, align 8
  br label %242
}
define internal fastcc void @discard_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %1, 304
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %1, 256
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 16
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %12, 24
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %75, label %17
17:
  %18 = add i64 %1, 264
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  br label %21
21:
  %22 = phi i64 [ 0, %17 ], [ %23, %21 ]
  %23 = add nuw nsw i64 %22, 1
  %24 = shl i64 %22, 3
  %25 = add i64 %24, %20
  %26 = inttoptr i64 %25 to ptr
  store i64 0, ptr %26, align 8
  %27 = icmp eq i64 %23, 4
  br i1 %27, label %28, label %21
28:
  %29 = load i64, ptr %11, align 8
  %30 = add i64 %29, 24
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = load i64, ptr %19, align 8
  %34 = inttoptr i64 %32 to ptr
  %35 = tail call i64 %34(i64 %2, i64 %6, i64 1, i64 %9, i64 %33)
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %75, label %37
37:
  %38 = inttoptr i64 %1 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = icmp slt i64 %39, 4
  br i1 %40, label %52, label %41
41:
  %42 = phi i64 [ %50, %41 ], [ 4, %37 ]
  %43 = phi i64 [ %42, %41 ], [ 0, %37 ]
  %44 = shl nsw i64 %43, 3
  %45 = add nsw i64 %44, %6
  %46 = add nsw i64 %44, %2
  %47 = inttoptr i64 %45 to ptr
  %48 = load <4 x i64>, ptr %47, align 8
  %49 = inttoptr i64 %46 to ptr
  store <4 x i64> %48, ptr %49, align 8
  %50 = add nuw nsw i64 %42, 4
  %51 = icmp sgt i64 %50, %39
  br i1 %51, label %52, label %41
52:
  %53 = phi i64 [ 0, %37 ], [ %42, %41 ]
  %54 = and i64 %39, 2
  %55 = icmp eq i64 %54, 0
  br i1 %55, label %64, label %56
56:
  %57 = shl nsw i64 %53, 3
  %58 = add nsw i64 %57, %6
  %59 = add nsw i64 %57, %2
  %60 = inttoptr i64 %58 to ptr
  %61 = load <2 x i64>, ptr %60, align 8
  %62 = inttoptr i64 %59 to ptr
  store <2 x i64> %61, ptr %62, align 8
  %63 = or disjoint i64 %53, 2
  br label %64
64:
  %65 = phi i64 [ %63, %56 ], [ %53, %52 ]
  %66 = and i64 %39, 1
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %75, label %68
68:
  %69 = shl i64 %65, 3
  %70 = add i64 %69, %6
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = add i64 %69, %2
  %74 = inttoptr i64 %73 to ptr
  store i64 %72, ptr %74, align 8
  br label %75
75:
  store ptr null, ptr %0, align 8
  ret void
}
define internal fastcc void @find_entry_3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  %10 = alloca i64, align 8
  %11 = alloca ptr, align 8
  %12 = alloca i64, align 8
  %13 = alloca i8, align 1
  %14 = alloca i64, align 8
  %15 = alloca ptr, align 8
  %16 = alloca i64, align 8
  %17 = inttoptr i64 %1 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %1, 224
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  store i64 0, ptr %16, align 8
  call fastcc void @hash_words_6(ptr %16, i64 %2, i64 %18)
  %22 = load i64, ptr %16, align 8
  %23 = lshr i64 %3, 32
  %24 = add i64 %23, %3
  %25 = add i64 %24, %22
  %26 = shl i64 %25, 3
  %27 = and i64 %26, 1048568
  %28 = add i64 %27, %21
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %148, label %32
32:
  %33 = icmp sgt i64 %18, 3
  %34 = and i64 %18, 2
  %35 = icmp eq i64 %34, 0
  %36 = inttoptr i64 %2 to ptr
  %37 = and i64 %18, 1
  %38 = icmp eq i64 %37, 0
  %39 = tail call i64 @llvm.usub.sat.i64(i64 %18, i64 12)
  %40 = icmp samesign ult i64 %18, 13
  %41 = shl nsw i64 %39, 3
  %42 = add nsw i64 %41, %2
  %43 = sub nsw i64 %18, %39
  %44 = add nsw i64 %43, -4
  %45 = inttoptr i64 %42 to ptr
  %46 = shl i64 %44, 2
  %47 = and i64 %46, -8
  %48 = add i64 %47, %42
  %49 = inttoptr i64 %48 to ptr
  %50 = shl i64 %44, 3
  %51 = add i64 %50, %42
  %52 = inttoptr i64 %51 to ptr
  br label %53
53:
  %54 = phi i64 [ %30, %32 ], [ %146, %144 ]
  %55 = add i64 %54, 8
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, %3
  br i1 %58, label %59, label %144
59:
  %60 = add nsw i64 %54, 32
  br i1 %33, label %61, label %118
61:
  br i1 %40, label %95, label %62
62:
  %63 = phi i64 [ %93, %62 ], [ 0, %61 ]
  %64 = phi i64 [ %92, %62 ], [ 0, %61 ]
  %65 = shl nsw i64 %63, 3
  %66 = add nsw i64 %65, %2
  %67 = add nsw i64 %65, %60
  %68 = inttoptr i64 %66 to ptr
  %69 = load <4 x i64>, ptr %68, align 8
  %70 = add i64 %66, 32
  %71 = inttoptr i64 %70 to ptr
  %72 = load <4 x i64>, ptr %71, align 8
  %73 = add i64 %66, 64
  %74 = inttoptr i64 %73 to ptr
  %75 = load <4 x i64>, ptr %74, align 8
  %76 = inttoptr i64 %67 to ptr
  %77 = load <4 x i64>, ptr %76, align 8
  %78 = add i64 %67, 32
  %79 = inttoptr i64 %78 to ptr
  %80 = load <4 x i64>, ptr %79, align 8
  %81 = add i64 %67, 64
  %82 = inttoptr i64 %81 to ptr
  %83 = load <4 x i64>, ptr %82, align 8
  %84 = icmp ne <4 x i64> %69, %77
  %85 = icmp ne <4 x i64> %72, %80
  %86 = or <4 x i1> %84, %85
  %87 = icmp ne <4 x i64> %75, %83
  %88 = or <4 x i1> %86, %87
  %89 = bitcast <4 x i1> %88 to i4
  %90 = icmp ne i4 %89, 0
  %91 = zext i1 %90 to i64
  %92 = or i64 %64, %91
  %93 = add nuw nsw i64 %63, 12
  %94 = icmp slt i64 %93, %39
  br i1 %94, label %62, label %95
95:
  %96 = phi i64 [ 0, %61 ], [ %92, %62 ]
  %97 = add nsw i64 %60, %41
  %98 = load <4 x i64>, ptr %45, align 8
  %99 = load <4 x i64>, ptr %49, align 8
  %100 = load <4 x i64>, ptr %52, align 8
  %101 = inttoptr i64 %97 to ptr
  %102 = load <4 x i64>, ptr %101, align 8
  %103 = add i64 %97, %47
  %104 = inttoptr i64 %103 to ptr
  %105 = load <4 x i64>, ptr %104, align 8
  %106 = add i64 %97, %50
  %107 = inttoptr i64 %106 to ptr
  %108 = load <4 x i64>, ptr %107, align 8
  %109 = icmp ne <4 x i64> %98, %102
  %110 = icmp ne <4 x i64> %99, %105
  %111 = or <4 x i1> %109, %110
  %112 = icmp ne <4 x i64> %100, %108
  %113 = or <4 x i1> %111, %112
  %114 = bitcast <4 x i1> %113 to i4
  %115 = icmp ne i4 %114, 0
  %116 = zext i1 %115 to i64
  %117 = or i64 %96, %116
  br label %139
118:
  br i1 %35, label %126, label %119
119:
  %120 = load <2 x i64>, ptr %36, align 8
  %121 = inttoptr i64 %60 to ptr
  %122 = load <2 x i64>, ptr %121, align 8
  %123 = icmp ne <2 x i64> %120, %122
  %124 = bitcast <2 x i1> %123 to i2
  %125 = zext i2 %124 to i64
  br label %126
126:
  %127 = phi i64 [ %125, %119 ], [ 0, %118 ]
  %128 = phi i64 [ 16, %119 ], [ 0, %118 ]
  br i1 %38, label %139, label %129
129:
  %130 = add i64 %128, %2
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = add i64 %128, %60
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = icmp ne i64 %132, %135
  %137 = zext i1 %136 to i64
  %138 = or i64 %127, %137
  br label %139
139:
  %140 = phi i64 [ %117, %95 ], [ %138, %129 ], [ %127, %126 ]
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %142, label %144
142:
  %143 = phi i64 [ %169, %903 ], [ %54, %139 ]
  store i64 %143, ptr %0, align 8
  ret void
144:
  %145 = inttoptr i64 %54 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %148, label %53
148:
  %149 = add i64 %1, 176
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = add i64 %1, 152
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp sgt i64 %151, %154
  br i1 %155, label %156, label %163
156:
  %157 = phi i64 [ %158, %156 ], [ 0, %148 ]
  %158 = add nuw nsw i64 %157, 1
  %159 = shl i64 %157, 3
  %160 = add i64 %159, %21
  %161 = inttoptr i64 %160 to ptr
  store i64 0, ptr %161, align 8
  %162 = icmp eq i64 %158, 131072
  br i1 %162, label %921, label %156
163:
  %164 = phi i64 [ 0, %921 ], [ %151, %148 ]
  %165 = phi i64 [ %922, %921 ], [ %18, %148 ]
  store ptr null, ptr %15, align 8
  %166 = add i64 %1, 216
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = add nsw i64 %164, %168
  %170 = add i64 %169, 8
  %171 = inttoptr i64 %170 to ptr
  store i64 %3, ptr %171, align 8
  %172 = add i64 %169, 24
  %173 = inttoptr i64 %172 to ptr
  store i64 -1, ptr %173, align 8
  %174 = add i64 %169, 32
  %175 = icmp slt i64 %165, 4
  br i1 %175, label %187, label %176
176:
  %177 = phi i64 [ %185, %176 ], [ 4, %163 ]
  %178 = phi i64 [ %177, %176 ], [ 0, %163 ]
  %179 = shl nsw i64 %178, 3
  %180 = add nsw i64 %179, %2
  %181 = add nsw i64 %179, %174
  %182 = inttoptr i64 %180 to ptr
  %183 = load <4 x i64>, ptr %182, align 8
  %184 = inttoptr i64 %181 to ptr
  store <4 x i64> %183, ptr %184, align 8
  %185 = add nuw nsw i64 %177, 4
  %186 = icmp sgt i64 %185, %165
  br i1 %186, label %187, label %176
187:
  %188 = phi i64 [ 0, %163 ], [ %177, %176 ]
  %189 = and i64 %165, 2
  %190 = icmp eq i64 %189, 0
  br i1 %190, label %199, label %191
191:
  %192 = shl nsw i64 %188, 3
  %193 = add nsw i64 %192, %2
  %194 = add nsw i64 %192, %174
  %195 = inttoptr i64 %193 to ptr
  %196 = load <2 x i64>, ptr %195, align 8
  %197 = inttoptr i64 %194 to ptr
  store <2 x i64> %196, ptr %197, align 8
  %198 = or disjoint i64 %188, 2
  br label %199
199:
  %200 = phi i64 [ %198, %191 ], [ %188, %187 ]
  %201 = and i64 %165, 1
  %202 = icmp eq i64 %201, 0
  br i1 %202, label %210, label %203
203:
  %204 = shl i64 %200, 3
  %205 = add i64 %204, %2
  %206 = inttoptr i64 %205 to ptr
  %207 = load i64, ptr %206, align 8
  %208 = add i64 %204, %174
  %209 = inttoptr i64 %208 to ptr
  store i64 %207, ptr %209, align 8
  br label %210
210:
  %211 = load i64, ptr %17, align 8
  %212 = add i64 %1, 8
  %213 = inttoptr i64 %212 to ptr
  %214 = load i64, ptr %213, align 8
  %215 = icmp slt i64 %214, 1
  br i1 %215, label %847, label %839
216:
  %217 = load i64, ptr %17, align 8
  %218 = load i64, ptr %849, align 8
  %219 = shl i64 %217, 3
  %220 = load i64, ptr %213, align 8
  %221 = shl nsw i64 %220, 3
  %222 = shl i64 %217, 4
  %223 = add i64 %222, %174
  %224 = add i64 %221, %223
  %225 = icmp slt i64 %217, 1
  br i1 %225, label %341, label %333
226:
  %227 = add nsw i64 %218, %219
  %228 = icmp sgt i64 %217, 3
  br i1 %228, label %229, label %300
229:
  %230 = tail call i64 @llvm.usub.sat.i64(i64 %217, i64 12)
  %231 = icmp samesign ult i64 %217, 13
  br i1 %231, label %265, label %232
232:
  %233 = phi i64 [ %263, %232 ], [ 0, %229 ]
  %234 = phi i64 [ %262, %232 ], [ 0, %229 ]
  %235 = shl nsw i64 %233, 3
  %236 = add nsw i64 %235, %224
  %237 = add nsw i64 %235, %227
  %238 = inttoptr i64 %236 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = add i64 %236, 32
  %241 = inttoptr i64 %240 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = add i64 %236, 64
  %244 = inttoptr i64 %243 to ptr
  %245 = load <4 x i64>, ptr %244, align 8
  %246 = inttoptr i64 %237 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = add i64 %237, 32
  %249 = inttoptr i64 %248 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = add i64 %237, 64
  %252 = inttoptr i64 %251 to ptr
  %253 = load <4 x i64>, ptr %252, align 8
  %254 = icmp ne <4 x i64> %239, %247
  %255 = icmp ne <4 x i64> %242, %250
  %256 = or <4 x i1> %254, %255
  %257 = icmp ne <4 x i64> %245, %253
  %258 = or <4 x i1> %256, %257
  %259 = bitcast <4 x i1> %258 to i4
  %260 = icmp ne i4 %259, 0
  %261 = zext i1 %260 to i64
  %262 = or i64 %234, %261
  %263 = add nuw nsw i64 %233, 12
  %264 = icmp slt i64 %263, %230
  br i1 %264, label %232, label %265
265:
  %266 = phi i64 [ 0, %229 ], [ %262, %232 ]
  %267 = shl nsw i64 %230, 3
  %268 = add nsw i64 %224, %267
  %269 = add nsw i64 %267, %227
  %270 = sub nsw i64 %217, %230
  %271 = add nsw i64 %270, -4
  %272 = inttoptr i64 %268 to ptr
  %273 = load <4 x i64>, ptr %272, align 8
  %274 = shl i64 %271, 2
  %275 = and i64 %274, -8
  %276 = add i64 %268, %275
  %277 = inttoptr i64 %276 to ptr
  %278 = load <4 x i64>, ptr %277, align 8
  %279 = shl i64 %271, 3
  %280 = add i64 %268, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load <4 x i64>, ptr %281, align 8
  %283 = inttoptr i64 %269 to ptr
  %284 = load <4 x i64>, ptr %283, align 8
  %285 = add i64 %275, %269
  %286 = inttoptr i64 %285 to ptr
  %287 = load <4 x i64>, ptr %286, align 8
  %288 = add i64 %279, %269
  %289 = inttoptr i64 %288 to ptr
  %290 = load <4 x i64>, ptr %289, align 8
  %291 = icmp ne <4 x i64> %273, %284
  %292 = icmp ne <4 x i64> %278, %287
  %293 = or <4 x i1> %291, %292
  %294 = icmp ne <4 x i64> %282, %290
  %295 = or <4 x i1> %293, %294
  %296 = bitcast <4 x i1> %295 to i4
  %297 = icmp ne i4 %296, 0
  %298 = zext i1 %297 to i64
  %299 = or i64 %266, %298
  br label %326
300:
  %301 = and i64 %217, 2
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %311, label %303
303:
  %304 = inttoptr i64 %224 to ptr
  %305 = load <2 x i64>, ptr %304, align 8
  %306 = inttoptr i64 %227 to ptr
  %307 = load <2 x i64>, ptr %306, align 8
  %308 = icmp ne <2 x i64> %305, %307
  %309 = bitcast <2 x i1> %308 to i2
  %310 = zext i2 %309 to i64
  br label %311
311:
  %312 = phi i64 [ %310, %303 ], [ 0, %300 ]
  %313 = phi i64 [ 16, %303 ], [ 0, %300 ]
  %314 = and i64 %217, 1
  %315 = icmp eq i64 %314, 0
  br i1 %315, label %326, label %316
316:
  %317 = add i64 %313, %224
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = add i64 %313, %227
  %321 = inttoptr i64 %320 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = icmp ne i64 %319, %322
  %324 = zext i1 %323 to i64
  %325 = or i64 %312, %324
  br label %326
326:
  %327 = phi i64 [ %299, %265 ], [ %325, %316 ], [ %312, %311 ]
  %328 = icmp eq i64 %327, 0
  br i1 %328, label %329, label %363
329:
  %330 = tail call i64 @llvm.smin.i64(i64 %346, i64 0)
  br label %363
331:
  %332 = icmp eq i64 %349, %346
  br i1 %332, label %226, label %348
333:
  %334 = phi i64 [ %335, %333 ], [ 0, %216 ]
  %335 = add nuw nsw i64 %334, 1
  %336 = add i64 %334, %220
  %337 = shl i64 %336, 3
  %338 = add i64 %337, %223
  %339 = inttoptr i64 %338 to ptr
  store i64 0, ptr %339, align 8
  %340 = icmp eq i64 %217, %335
  br i1 %340, label %341, label %333
341:
  %342 = load i64, ptr %171, align 8
  %343 = add i64 %1, 256
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  store i64 0, ptr %12, align 8
  call fastcc void @take_steps_9(ptr %12, i64 %1, i64 %218, i64 %342, i64 %345)
  %346 = load i64, ptr %12, align 8
  %347 = icmp slt i64 %346, 1
  br i1 %347, label %226, label %348
348:
  %349 = phi i64 [ %350, %331 ], [ 1, %341 ]
  %350 = add nuw i64 %349, 1
  %351 = load i64, ptr %849, align 8
  %352 = load i64, ptr %17, align 8
  %353 = shl i64 %352, 4
  %354 = or disjoint i64 %353, 8
  %355 = mul nsw i64 %354, %349
  %356 = add nsw i64 %355, %351
  store i8 0, ptr %13, align 1
  call fastcc void @only_sends_10(ptr %13, i64 %1, i64 %356)
  %357 = load i8, ptr %13, align 1
  %358 = icmp eq i8 %357, 0
  br i1 %358, label %331, label %359
359:
  %360 = add nsw i64 %356, %219
  store i64 0, ptr %14, align 8
  call fastcc void @deliver_4(ptr %14, i64 %1, i64 %360, i64 %224)
  %361 = load i64, ptr %14, align 8
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %331, label %363
363:
  %364 = phi i64 [ %330, %329 ], [ 1, %326 ], [ %361, %359 ]
  br label %903
365:
  %366 = add i64 %1, 256
  %367 = inttoptr i64 %366 to ptr
  %368 = add i64 %1, 104
  %369 = inttoptr i64 %368 to ptr
  %370 = add i64 %1, 88
  %371 = inttoptr i64 %370 to ptr
  %372 = add i64 %1, 264
  %373 = inttoptr i64 %372 to ptr
  %374 = add i64 %1, 128
  %375 = inttoptr i64 %374 to ptr
  %376 = add i64 %1, 200
  %377 = inttoptr i64 %376 to ptr
  %378 = add i64 %1, 96
  %379 = inttoptr i64 %378 to ptr
  %380 = add i64 %1, 112
  %381 = inttoptr i64 %380 to ptr
  %382 = add i64 %1, 296
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %900, align 8
  %385 = icmp slt i64 %384, 1
  br i1 %385, label %762, label %390
386:
  %387 = load i64, ptr %900, align 8
  %388 = sub i64 %387, %392
  %389 = icmp slt i64 %388, 1
  br i1 %389, label %762, label %390
390:
  %391 = phi i64 [ %388, %386 ], [ %384, %365 ]
  %392 = phi i64 [ %387, %386 ], [ %384, %365 ]
  %393 = phi i64 [ %392, %386 ], [ 0, %365 ]
  %394 = load i64, ptr %849, align 8
  %395 = load i64, ptr %17, align 8
  %396 = shl i64 %395, 4
  %397 = or disjoint i64 %396, 8
  %398 = add i64 %396, %394
  br label %718
399:
  %400 = icmp eq i64 %730, 0
  br i1 %400, label %762, label %732
401:
  %402 = icmp eq i64 %392, 1
  br label %458
403:
  %404 = load i64, ptr %171, align 8
  %405 = load i64, ptr %900, align 8
  %406 = load i64, ptr %367, align 8
  store i64 0, ptr %10, align 8
  call fastcc void @take_steps_9(ptr %10, i64 %1, i64 %742, i64 %404, i64 %406)
  %407 = load i64, ptr %10, align 8
  %408 = icmp slt i64 %407, 1
  br i1 %408, label %456, label %409
409:
  %410 = or i64 %404, 1
  br label %414
411:
  store i64 %410, ptr %426, align 8
  call fastcc void @add_node_7(ptr %11, i64 %1, i64 %424, i64 0)
  br label %412
412:
  %413 = icmp samesign ugt i64 %416, 1
  br i1 %413, label %414, label %456
414:
  %415 = phi i64 [ %405, %409 ], [ %418, %412 ]
  %416 = phi i64 [ %407, %409 ], [ %417, %412 ]
  %417 = add nsw i64 %416, -1
  %418 = add i64 %415, 1
  %419 = load i64, ptr %849, align 8
  %420 = load i64, ptr %17, align 8
  %421 = shl i64 %420, 4
  %422 = or disjoint i64 %421, 8
  %423 = mul nsw i64 %422, %415
  %424 = add nsw i64 %423, %419
  %425 = add i64 %424, %421
  %426 = inttoptr i64 %425 to ptr
  %427 = load i64, ptr %426, align 8
  %428 = and i64 %427, 3
  %429 = icmp eq i64 %428, 0
  br i1 %429, label %430, label %412
430:
  %431 = load i64, ptr %369, align 8
  %432 = icmp eq i64 %431, 0
  br i1 %432, label %412, label %433
433:
  %434 = load i64, ptr %371, align 8
  %435 = icmp slt i64 %420, 1
  br i1 %435, label %411, label %436
436:
  %437 = phi i64 [ %452, %436 ], [ 0, %433 ]
  %438 = phi i64 [ %439, %436 ], [ 0, %433 ]
  %439 = add nuw nsw i64 %438, 1
  %440 = shl i64 %438, 3
  %441 = add i64 %440, %742
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  %444 = add i64 %440, %424
  %445 = inttoptr i64 %444 to ptr
  %446 = load i64, ptr %445, align 8
  %447 = xor i64 %446, %443
  %448 = add i64 %440, %434
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = and i64 %447, %450
  %452 = or i64 %451, %437
  %453 = icmp eq i64 %420, %439
  br i1 %453, label %454, label %436
454:
  %455 = icmp eq i64 %452, 0
  br i1 %455, label %411, label %412
456:
  %457 = icmp sgt i64 %407, -1
  br i1 %457, label %716, label %903
458:
  %459 = phi i64 [ %750, %713 ], [ %393, %401 ]
  %460 = phi i64 [ %749, %713 ], [ %391, %401 ]
  %461 = icmp sgt i64 %460, 0
  br i1 %461, label %748, label %386
462:
  %463 = load i64, ptr %171, align 8
  %464 = shl nsw i64 %752, 1
  %465 = load i64, ptr %900, align 8
  %466 = shl i64 %752, 3
  %467 = add i64 %466, %174
  store i64 0, ptr %7, align 8
  call fastcc void @take_steps_9(ptr %7, i64 %1, i64 %756, i64 %463, i64 %467)
  %468 = load i64, ptr %7, align 8
  %469 = load i64, ptr %373, align 8
  %470 = add i64 %469, 8
  %471 = inttoptr i64 %470 to ptr
  %472 = load i64, ptr %471, align 8
  %473 = icmp eq i64 %472, 0
  br i1 %473, label %474, label %711
474:
  %475 = icmp eq i64 %468, 0
  br i1 %475, label %481, label %476
476:
  %477 = add i64 %469, 24
  %478 = inttoptr i64 %477 to ptr
  %479 = load i64, ptr %478, align 8
  %480 = icmp eq i64 %479, 2
  br i1 %480, label %481, label %492
481:
  %482 = load i64, ptr %375, align 8
  %483 = icmp eq i64 %482, 0
  br i1 %483, label %492, label %484
484:
  %485 = load i64, ptr %377, align 8
  %486 = shl i64 %459, 3
  %487 = add i64 %485, %486
  %488 = inttoptr i64 %487 to ptr
  store i64 3, ptr %488, align 8
  %489 = load i64, ptr %173, align 8
  %490 = icmp slt i64 %489, 0
  br i1 %490, label %491, label %492
491:
  store i64 %459, ptr %173, align 8
  br label %492
492:
  %493 = icmp slt i64 %468, 1
  br i1 %493, label %628, label %494
494:
  %495 = icmp sgt i64 %752, 1
  %496 = and i64 %752, 1
  %497 = icmp eq i64 %496, 0
  %498 = inttoptr i64 %756 to ptr
  %499 = tail call i64 @llvm.usub.sat.i64(i64 %464, i64 12)
  %500 = icmp samesign ult i64 %464, 13
  %501 = shl nsw i64 %499, 3
  %502 = add nsw i64 %756, %501
  %503 = sub nsw i64 %464, %499
  %504 = add nsw i64 %503, -4
  %505 = inttoptr i64 %502 to ptr
  %506 = shl i64 %504, 2
  %507 = add i64 %506, %502
  %508 = inttoptr i64 %507 to ptr
  %509 = shl i64 %504, 3
  %510 = add i64 %509, %502
  %511 = inttoptr i64 %510 to ptr
  %512 = icmp sgt i64 %459, 0
  %513 = shl i64 %459, 3
  %514 = or i64 %463, 1
  br label %632
515:
  %516 = add i64 %642, %639
  %517 = inttoptr i64 %516 to ptr
  %518 = load i64, ptr %517, align 8
  %519 = and i64 %518, 3
  %520 = icmp eq i64 %519, 0
  br i1 %520, label %521, label %548
521:
  %522 = load i64, ptr %369, align 8
  %523 = icmp eq i64 %522, 0
  br i1 %523, label %548, label %524
524:
  %525 = load i64, ptr %371, align 8
  %526 = icmp slt i64 %638, 1
  br i1 %526, label %547, label %527
527:
  %528 = phi i64 [ %543, %527 ], [ 0, %524 ]
  %529 = phi i64 [ %530, %527 ], [ 0, %524 ]
  %530 = add nuw nsw i64 %529, 1
  %531 = shl i64 %529, 3
  %532 = add i64 %531, %756
  %533 = inttoptr i64 %532 to ptr
  %534 = load i64, ptr %533, align 8
  %535 = add i64 %531, %642
  %536 = inttoptr i64 %535 to ptr
  %537 = load i64, ptr %536, align 8
  %538 = xor i64 %537, %534
  %539 = add i64 %531, %525
  %540 = inttoptr i64 %539 to ptr
  %541 = load i64, ptr %540, align 8
  %542 = and i64 %538, %541
  %543 = or i64 %542, %528
  %544 = icmp eq i64 %638, %530
  br i1 %544, label %545, label %527
545:
  %546 = icmp eq i64 %543, 0
  br i1 %546, label %547, label %548
547:
  call fastcc void @add_node_7(ptr %8, i64 %1, i64 %642, i64 0)
  br label %630
548:
  %549 = add i64 %642, %753
  %550 = inttoptr i64 %549 to ptr
  br i1 %512, label %551, label %559
551:
  %552 = load i64, ptr %550, align 8
  %553 = and i64 %552, 2
  %554 = icmp eq i64 %553, 0
  br i1 %554, label %559, label %555
555:
  %556 = load i64, ptr %377, align 8
  %557 = add i64 %556, %513
  %558 = inttoptr i64 %557 to ptr
  store i64 1, ptr %558, align 8
  br label %630
559:
  store i64 %514, ptr %550, align 8
  %560 = load i64, ptr %379, align 8
  %561 = icmp eq i64 %560, 0
  br i1 %561, label %562, label %626
562:
  br i1 %402, label %563, label %569
563:
  %564 = load i64, ptr %381, align 8
  %565 = icmp eq i64 %564, 0
  br i1 %565, label %569, label %566
566:
  store i8 0, ptr %5, align 1
  call fastcc void @only_sends_10(ptr %5, i64 %1, i64 %642)
  %567 = load i8, ptr %5, align 1
  %568 = icmp eq i8 %567, 0
  br i1 %568, label %569, label %626
569:
  %570 = load i64, ptr %17, align 8
  %571 = load i64, ptr %383, align 8
  %572 = icmp slt i64 %570, 4
  br i1 %572, label %584, label %573
573:
  %574 = phi i64 [ %582, %573 ], [ 4, %569 ]
  %575 = phi i64 [ %574, %573 ], [ 0, %569 ]
  %576 = shl nsw i64 %575, 3
  %577 = add nsw i64 %576, %642
  %578 = add nsw i64 %576, %571
  %579 = inttoptr i64 %577 to ptr
  %580 = load <4 x i64>, ptr %579, align 8
  %581 = inttoptr i64 %578 to ptr
  store <4 x i64> %580, ptr %581, align 8
  %582 = add nuw nsw i64 %574, 4
  %583 = icmp sgt i64 %582, %570
  br i1 %583, label %584, label %573
584:
  %585 = phi i64 [ 0, %569 ], [ %574, %573 ]
  %586 = and i64 %570, 2
  %587 = icmp eq i64 %586, 0
  br i1 %587, label %596, label %588
588:
  %589 = shl nsw i64 %585, 3
  %590 = add nsw i64 %589, %642
  %591 = add nsw i64 %589, %571
  %592 = inttoptr i64 %590 to ptr
  %593 = load <2 x i64>, ptr %592, align 8
  %594 = inttoptr i64 %591 to ptr
  store <2 x i64> %593, ptr %594, align 8
  %595 = or disjoint i64 %585, 2
  br label %596
596:
  %597 = phi i64 [ %595, %588 ], [ %585, %584 ]
  %598 = and i64 %570, 1
  %599 = icmp eq i64 %598, 0
  br i1 %599, label %607, label %600
600:
  %601 = shl i64 %597, 3
  %602 = add i64 %601, %642
  %603 = inttoptr i64 %602 to ptr
  %604 = load i64, ptr %603, align 8
  %605 = add i64 %601, %571
  %606 = inttoptr i64 %605 to ptr
  store i64 %604, ptr %606, align 8
  br label %607
607:
  %608 = icmp slt i64 %570, 1
  br i1 %608, label %617, label %609
609:
  %610 = phi i64 [ %611, %609 ], [ 0, %607 ]
  %611 = add nuw nsw i64 %610, 1
  %612 = add nuw i64 %610, %570
  %613 = shl i64 %612, 3
  %614 = add i64 %613, %571
  %615 = inttoptr i64 %614 to ptr
  store i64 0, ptr %615, align 8
  %616 = icmp eq i64 %570, %611
  br i1 %616, label %617, label %609
617:
  %618 = shl i64 %570, 4
  %619 = add i64 %571, %618
  %620 = inttoptr i64 %619 to ptr
  store i64 %463, ptr %620, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @find_node_8(ptr %6, i64 %1, i64 %571, i64 -1)
  %621 = load i64, ptr %6, align 8
  %622 = icmp sgt i64 %621, -1
  %623 = icmp slt i64 %621, %392
  %624 = and i1 %622, %623
  %625 = select i1 %624, i64 2, i64 1
  br label %626
626:
  %627 = phi i64 [ %625, %617 ], [ 0, %566 ], [ 1, %559 ]
  call fastcc void @add_node_7(ptr %9, i64 %1, i64 %642, i64 %627)
  br label %630
628:
  %629 = tail call i64 @llvm.smin.i64(i64 %468, i64 0)
  br label %711
630:
  %631 = icmp samesign ugt i64 %634, 1
  br i1 %631, label %632, label %628
632:
  %633 = phi i64 [ %465, %494 ], [ %636, %630 ]
  %634 = phi i64 [ %468, %494 ], [ %635, %630 ]
  %635 = add nsw i64 %634, -1
  %636 = add i64 %633, 1
  %637 = load i64, ptr %849, align 8
  %638 = load i64, ptr %17, align 8
  %639 = shl i64 %638, 4
  %640 = or disjoint i64 %639, 8
  %641 = mul nsw i64 %640, %633
  %642 = add nsw i64 %641, %637
  br i1 %495, label %643, label %700
643:
  br i1 %500, label %677, label %644
644:
  %645 = phi i64 [ %675, %644 ], [ 0, %643 ]
  %646 = phi i64 [ %674, %644 ], [ 0, %643 ]
  %647 = shl nsw i64 %645, 3
  %648 = add nsw i64 %647, %756
  %649 = add nsw i64 %647, %642
  %650 = inttoptr i64 %648 to ptr
  %651 = load <4 x i64>, ptr %650, align 8
  %652 = add i64 %648, 32
  %653 = inttoptr i64 %652 to ptr
  %654 = load <4 x i64>, ptr %653, align 8
  %655 = add i64 %648, 64
  %656 = inttoptr i64 %655 to ptr
  %657 = load <4 x i64>, ptr %656, align 8
  %658 = inttoptr i64 %649 to ptr
  %659 = load <4 x i64>, ptr %658, align 8
  %660 = add i64 %649, 32
  %661 = inttoptr i64 %660 to ptr
  %662 = load <4 x i64>, ptr %661, align 8
  %663 = add i64 %649, 64
  %664 = inttoptr i64 %663 to ptr
  %665 = load <4 x i64>, ptr %664, align 8
  %666 = icmp ne <4 x i64> %651, %659
  %667 = icmp ne <4 x i64> %654, %662
  %668 = or <4 x i1> %666, %667
  %669 = icmp ne <4 x i64> %657, %665
  %670 = or <4 x i1> %668, %669
  %671 = bitcast <4 x i1> %670 to i4
  %672 = icmp ne i4 %671, 0
  %673 = zext i1 %672 to i64
  %674 = or i64 %646, %673
  %675 = add nuw nsw i64 %645, 12
  %676 = icmp slt i64 %675, %499
  br i1 %676, label %644, label %677
677:
  %678 = phi i64 [ 0, %643 ], [ %674, %644 ]
  %679 = add nsw i64 %642, %501
  %680 = load <4 x i64>, ptr %505, align 8
  %681 = load <4 x i64>, ptr %508, align 8
  %682 = load <4 x i64>, ptr %511, align 8
  %683 = inttoptr i64 %679 to ptr
  %684 = load <4 x i64>, ptr %683, align 8
  %685 = add i64 %679, %506
  %686 = inttoptr i64 %685 to ptr
  %687 = load <4 x i64>, ptr %686, align 8
  %688 = add i64 %679, %509
  %689 = inttoptr i64 %688 to ptr
  %690 = load <4 x i64>, ptr %689, align 8
  %691 = icmp ne <4 x i64> %680, %684
  %692 = icmp ne <4 x i64> %681, %687
  %693 = or <4 x i1> %691, %692
  %694 = icmp ne <4 x i64> %682, %690
  %695 = or <4 x i1> %693, %694
  %696 = bitcast <4 x i1> %695 to i4
  %697 = icmp ne i4 %696, 0
  %698 = zext i1 %697 to i64
  %699 = or i64 %678, %698
  br label %708
700:
  br i1 %497, label %630, label %701
701:
  %702 = load <2 x i64>, ptr %498, align 8
  %703 = inttoptr i64 %642 to ptr
  %704 = load <2 x i64>, ptr %703, align 8
  %705 = icmp ne <2 x i64> %702, %704
  %706 = bitcast <2 x i1> %705 to i2
  %707 = zext i2 %706 to i64
  br label %708
708:
  %709 = phi i64 [ %699, %677 ], [ %707, %701 ]
  %710 = icmp eq i64 %709, 0
  br i1 %710, label %630, label %515
711:
  %712 = phi i64 [ %629, %628 ], [ -1, %462 ]
  br label %713
713:
  %714 = phi i64 [ %712, %711 ], [ 0, %748 ]
  %715 = icmp eq i64 %714, 0
  br i1 %715, label %458, label %903
716:
  %717 = icmp sgt i64 %733, 1
  br i1 %717, label %732, label %401
718:
  %719 = phi i64 [ 0, %390 ], [ %730, %718 ]
  %720 = phi i64 [ %393, %390 ], [ %723, %718 ]
  %721 = phi i64 [ %391, %390 ], [ %722, %718 ]
  %722 = add nsw i64 %721, -1
  %723 = add i64 %720, 1
  %724 = mul nsw i64 %720, %397
  %725 = add i64 %398, %724
  %726 = inttoptr i64 %725 to ptr
  %727 = load i64, ptr %726, align 8
  %728 = and i64 %727, 1
  %729 = xor i64 %728, 1
  %730 = add nuw nsw i64 %729, %719
  %731 = icmp samesign ugt i64 %721, 1
  br i1 %731, label %718, label %399
732:
  %733 = phi i64 [ %735, %716 ], [ %391, %399 ]
  %734 = phi i64 [ %736, %716 ], [ %393, %399 ]
  %735 = add nsw i64 %733, -1
  %736 = add i64 %734, 1
  %737 = load i64, ptr %849, align 8
  %738 = load i64, ptr %17, align 8
  %739 = shl i64 %738, 4
  %740 = or disjoint i64 %739, 8
  %741 = mul nsw i64 %740, %734
  %742 = add nsw i64 %741, %737
  %743 = add i64 %742, %739
  %744 = inttoptr i64 %743 to ptr
  %745 = load i64, ptr %744, align 8
  %746 = and i64 %745, 1
  %747 = icmp eq i64 %746, 0
  br i1 %747, label %716, label %403
748:
  %749 = add nsw i64 %460, -1
  %750 = add i64 %459, 1
  %751 = load i64, ptr %849, align 8
  %752 = load i64, ptr %17, align 8
  %753 = shl i64 %752, 4
  %754 = or disjoint i64 %753, 8
  %755 = mul nsw i64 %754, %459
  %756 = add nsw i64 %755, %751
  %757 = add i64 %756, %753
  %758 = inttoptr i64 %757 to ptr
  %759 = load i64, ptr %758, align 8
  %760 = and i64 %759, 1
  %761 = icmp eq i64 %760, 0
  br i1 %761, label %462, label %713
762:
  %763 = phi i64 [ %384, %365 ], [ %387, %386 ], [ %392, %399 ]
  %764 = add i64 %763, -1
  %765 = icmp slt i64 %764, 1
  br i1 %765, label %903, label %829
766:
  %767 = load i64, ptr %849, align 8
  %768 = load i64, ptr %17, align 8
  %769 = shl i64 %768, 4
  %770 = or disjoint i64 %769, 8
  %771 = mul nsw i64 %770, %831
  %772 = add nsw i64 %771, %767
  %773 = load i64, ptr %213, align 8
  %774 = shl nsw i64 %768, 1
  %775 = or disjoint i64 %774, 1
  %776 = mul nsw i64 %775, %830
  %777 = add i64 %773, %768
  %778 = add i64 %777, %776
  %779 = shl i64 %778, 3
  %780 = add i64 %779, %174
  %781 = icmp slt i64 %775, 4
  br i1 %781, label %793, label %782
782:
  %783 = phi i64 [ %791, %782 ], [ 4, %766 ]
  %784 = phi i64 [ %783, %782 ], [ 0, %766 ]
  %785 = shl nsw i64 %784, 3
  %786 = add nsw i64 %785, %772
  %787 = add nsw i64 %785, %780
  %788 = inttoptr i64 %786 to ptr
  %789 = load <4 x i64>, ptr %788, align 8
  %790 = inttoptr i64 %787 to ptr
  store <4 x i64> %789, ptr %790, align 8
  %791 = add nuw nsw i64 %783, 4
  %792 = icmp sgt i64 %791, %775
  br i1 %792, label %793, label %782
793:
  %794 = phi i64 [ 0, %766 ], [ %783, %782 ]
  %795 = and i64 %768, 1
  %796 = icmp eq i64 %795, 0
  br i1 %796, label %805, label %797
797:
  %798 = shl nsw i64 %794, 3
  %799 = add nsw i64 %798, %772
  %800 = add nsw i64 %798, %780
  %801 = inttoptr i64 %799 to ptr
  %802 = load <2 x i64>, ptr %801, align 8
  %803 = inttoptr i64 %800 to ptr
  store <2 x i64> %802, ptr %803, align 8
  %804 = or disjoint i64 %794, 2
  br label %805
805:
  %806 = phi i64 [ %804, %797 ], [ %794, %793 ]
  %807 = shl i64 %806, 3
  %808 = add i64 %807, %772
  %809 = inttoptr i64 %808 to ptr
  %810 = load i64, ptr %809, align 8
  %811 = add i64 %807, %780
  %812 = inttoptr i64 %811 to ptr
  store i64 %810, ptr %812, align 8
  %813 = load i64, ptr %17, align 8
  %814 = load i64, ptr %213, align 8
  %815 = shl nsw i64 %813, 1
  %816 = or disjoint i64 %815, 1
  %817 = mul nsw i64 %816, %830
  %818 = shl i64 %813, 4
  %819 = add i64 %814, %813
  %820 = add i64 %819, %817
  %821 = shl i64 %820, 3
  %822 = add i64 %818, %174
  %823 = add i64 %822, %821
  %824 = inttoptr i64 %823 to ptr
  store i64 %837, ptr %824, align 8
  %825 = add nsw i64 %830, 1
  br label %826
826:
  %827 = phi i64 [ %825, %805 ], [ %830, %829 ]
  %828 = icmp eq i64 %832, %763
  br i1 %828, label %903, label %829
829:
  %830 = phi i64 [ %827, %826 ], [ 0, %762 ]
  %831 = phi i64 [ %832, %826 ], [ 1, %762 ]
  %832 = add nuw i64 %831, 1
  %833 = load i64, ptr %377, align 8
  %834 = shl i64 %831, 3
  %835 = add i64 %833, %834
  %836 = inttoptr i64 %835 to ptr
  %837 = load i64, ptr %836, align 8
  %838 = icmp eq i64 %837, 0
  br i1 %838, label %826, label %766
839:
  %840 = phi i64 [ %841, %839 ], [ 0, %210 ]
  %841 = add nuw nsw i64 %840, 1
  %842 = add i64 %840, %211
  %843 = shl i64 %842, 3
  %844 = add i64 %843, %174
  %845 = inttoptr i64 %844 to ptr
  store i64 0, ptr %845, align 8
  %846 = icmp eq i64 %841, %214
  br i1 %846, label %847, label %839
847:
  %848 = add i64 %1, 192
  %849 = inttoptr i64 %848 to ptr
  %850 = load i64, ptr %849, align 8
  br i1 %175, label %862, label %851
851:
  %852 = phi i64 [ %860, %851 ], [ 4, %847 ]
  %853 = phi i64 [ %852, %851 ], [ 0, %847 ]
  %854 = shl nsw i64 %853, 3
  %855 = add nsw i64 %854, %2
  %856 = add nsw i64 %854, %850
  %857 = inttoptr i64 %855 to ptr
  %858 = load <4 x i64>, ptr %857, align 8
  %859 = inttoptr i64 %856 to ptr
  store <4 x i64> %858, ptr %859, align 8
  %860 = add nuw nsw i64 %852, 4
  %861 = icmp sgt i64 %860, %165
  br i1 %861, label %862, label %851
862:
  %863 = phi i64 [ 0, %847 ], [ %852, %851 ]
  br i1 %190, label %872, label %864
864:
  %865 = shl nsw i64 %863, 3
  %866 = add nsw i64 %865, %2
  %867 = add nsw i64 %865, %850
  %868 = inttoptr i64 %866 to ptr
  %869 = load <2 x i64>, ptr %868, align 8
  %870 = inttoptr i64 %867 to ptr
  store <2 x i64> %869, ptr %870, align 8
  %871 = or disjoint i64 %863, 2
  br label %872
872:
  %873 = phi i64 [ %871, %864 ], [ %863, %862 ]
  br i1 %202, label %881, label %874
874:
  %875 = shl i64 %873, 3
  %876 = add i64 %875, %2
  %877 = inttoptr i64 %876 to ptr
  %878 = load i64, ptr %877, align 8
  %879 = add i64 %875, %850
  %880 = inttoptr i64 %879 to ptr
  store i64 %878, ptr %880, align 8
  br label %881
881:
  %882 = icmp slt i64 %165, 1
  br i1 %882, label %891, label %883
883:
  %884 = phi i64 [ %885, %883 ], [ 0, %881 ]
  %885 = add nuw nsw i64 %884, 1
  %886 = add nuw i64 %884, %165
  %887 = shl i64 %886, 3
  %888 = add i64 %887, %850
  %889 = inttoptr i64 %888 to ptr
  store i64 0, ptr %889, align 8
  %890 = icmp eq i64 %165, %885
  br i1 %890, label %891, label %883
891:
  %892 = shl i64 %165, 4
  %893 = add i64 %850, %892
  %894 = inttoptr i64 %893 to ptr
  store i64 %3, ptr %894, align 8
  %895 = add i64 %1, 168
  %896 = inttoptr i64 %895 to ptr
  %897 = load i64, ptr %896, align 8
  %898 = add nsw i64 %897, 1
  store i64 %898, ptr %896, align 8
  %899 = add i64 %1, 160
  %900 = inttoptr i64 %899 to ptr
  store i64 0, ptr %900, align 8
  store ptr null, ptr %15, align 8
  call fastcc void @add_node_7(ptr %15, i64 %1, i64 %850, i64 0)
  %901 = and i64 %3, 4
  %902 = icmp eq i64 %901, 0
  br i1 %902, label %365, label %216
903:
  %904 = phi i64 [ %364, %363 ], [ %714, %713 ], [ %827, %826 ], [ 0, %762 ], [ -2, %456 ]
  %905 = add i64 %169, 16
  %906 = inttoptr i64 %905 to ptr
  store i64 %904, ptr %906, align 8
  %907 = tail call i64 @llvm.smax.i64(i64 %904, i64 0)
  %908 = load i64, ptr %17, align 8
  %909 = load i64, ptr %213, align 8
  %910 = shl nsw i64 %908, 1
  %911 = or disjoint i64 %910, 1
  %912 = mul nsw i64 %911, %907
  %913 = load i64, ptr %167, align 8
  %914 = add i64 %909, %908
  %915 = add i64 %914, %912
  %916 = shl i64 %915, 3
  %917 = sub i64 %174, %913
  %918 = add i64 %917, %916
  store i64 %918, ptr %150, align 8
  %919 = load i64, ptr %29, align 8
  %920 = inttoptr i64 %169 to ptr
  store i64 %919, ptr %920, align 8
  store i64 %169, ptr %29, align 8
  br label %142
921:
  store i64 0, ptr %150, align 8
  %922 = load i64, ptr %17, align 8
  br label %163
}
define internal fastcc void @deliver_4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = add i64 %1, 72
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = inttoptr i64 %1 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %11, 1
  br i1 %12, label %13, label %174
13:
  %14 = add i64 %1, 56
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp slt i64 %16, 1
  br i1 %17, label %170, label %18
18:
  %19 = add i64 %1, 64
  %20 = inttoptr i64 %19 to ptr
  %21 = add i64 %1, 96
  %22 = inttoptr i64 %21 to ptr
  br label %190
23:
  %24 = load i64, ptr %22, align 8
  %25 = icmp eq i64 %24, 2
  %26 = add i64 %195, 56
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %195, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %195, 32
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %195, 48
  %33 = inttoptr i64 %32 to ptr
  %34 = add i64 %195, 24
  %35 = inttoptr i64 %34 to ptr
  %36 = icmp eq i64 %24, 0
  %37 = add i64 %195, 64
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %23 ], [ %156, %155 ]
  %41 = phi i64 [ 0, %23 ], [ %42, %155 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = load i64, ptr %196, align 8
  %44 = shl i64 %43, 3
  %45 = add i64 %44, %3
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = load i64, ptr %203, align 8
  %49 = ashr i64 %47, %48
  %50 = load i64, ptr %207, align 8
  %51 = shl nsw i64 -1, %50
  %52 = xor i64 %51, -1
  %53 = and i64 %49, %52
  %54 = select i1 %25, i64 %53, i64 %40
  %55 = icmp slt i64 %54, %53
  br i1 %55, label %56, label %137
56:
  %57 = load i64, ptr %27, align 8
  %58 = tail call i64 @llvm.smax.i64(i64 %57, i64 0)
  %59 = mul nsw i64 %57, %41
  br label %60
60:
  %61 = phi i64 [ %54, %56 ], [ %134, %133 ]
  %62 = icmp ne i64 %61, -9223372036854775808
  %63 = mul nsw i64 %61, %57
  br label %64
64:
  %65 = phi i64 [ %57, %60 ], [ %67, %122 ]
  %66 = phi i64 [ %58, %60 ], [ %101, %122 ]
  %67 = add i64 %65, -1
  %68 = icmp slt i64 %66, 1
  br i1 %68, label %136, label %100
69:
  %70 = sdiv i64 %41, %102
  %71 = srem i64 %41, %102
  %72 = icmp ne i64 %71, 0
  %73 = icmp slt i64 %102, 0
  %74 = and i1 %73, %72
  %75 = sext i1 %74 to i64
  %76 = add i64 %70, %75
  %77 = select i1 %74, i64 %102, i64 0
  %78 = add i64 %77, %71
  %79 = mul nsw i64 %78, %104
  %80 = load i64, ptr %31, align 8
  %81 = add nsw i64 %79, %80
  br label %82
82:
  %83 = phi i64 [ %76, %69 ], [ %59, %100 ]
  %84 = phi i64 [ %81, %69 ], [ 0, %100 ]
  %85 = load i64, ptr %35, align 8
  %86 = add i64 %85, %67
  %87 = add i64 %86, %83
  %88 = shl i64 %87, 3
  %89 = add i64 %88, %2
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = lshr i64 %91, %84
  %93 = icmp sgt i64 %104, 63
  %94 = shl nsw i64 -1, %104
  %95 = xor i64 %94, -1
  %96 = select i1 %93, i64 -1, i64 %95
  %97 = and i64 %96, %92
  br i1 %103, label %122, label %105
98:
  %99 = icmp ult i64 %97, %131
  br i1 %99, label %137, label %133
100:
  %101 = add nsw i64 %66, -1
  %102 = load i64, ptr %29, align 8
  %103 = icmp eq i64 %102, 0
  %104 = load i64, ptr %33, align 8
  br i1 %103, label %82, label %69
105:
  %106 = load i64, ptr %31, align 8
  %107 = icmp ne i64 %102, -1
  %108 = or i1 %62, %107
  br i1 %108, label %109, label %122
109:
  %110 = srem i64 %61, %102
  %111 = xor i64 %110, %102
  %112 = icmp slt i64 %111, 0
  %113 = icmp ne i64 %110, 0
  %114 = and i1 %113, %112
  %115 = select i1 %114, i64 %102, i64 0
  %116 = add i64 %115, %110
  %117 = mul nsw i64 %116, %104
  %118 = add nsw i64 %117, %106
  %119 = sdiv i64 %61, %102
  %120 = sext i1 %114 to i64
  %121 = add i64 %119, %120
  br label %122
122:
  %123 = phi i64 [ %63, %82 ], [ %121, %109 ], [ 0, %105 ]
  %124 = phi i64 [ 0, %82 ], [ %118, %109 ], [ %106, %105 ]
  %125 = add i64 %86, %123
  %126 = shl i64 %125, 3
  %127 = add i64 %126, %3
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = lshr i64 %129, %124
  %131 = and i64 %130, %96
  %132 = icmp eq i64 %97, %131
  br i1 %132, label %64, label %98
133:
  %134 = add i64 %61, 1
  %135 = icmp eq i64 %134, %53
  br i1 %135, label %137, label %60
136:
  br i1 %36, label %155, label %137
137:
  %138 = phi i64 [ %61, %136 ], [ %54, %39 ], [ %61, %98 ], [ %53, %133 ]
  %139 = load i64, ptr %38, align 8
  %140 = icmp eq i64 %53, %139
  br i1 %140, label %165, label %141
141:
  %142 = sub i64 %138, %53
  %143 = icmp slt i64 %142, 0
  br i1 %143, label %144, label %146
144:
  %145 = sub nsw i64 0, %142
  br label %159
146:
  call fastcc void @copy_element_5(ptr %6, i64 %2, i64 %41, i64 %3, i64 %138, i64 %195)
  %147 = load i64, ptr %196, align 8
  %148 = shl i64 %147, 3
  %149 = add i64 %148, %3
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = load i64, ptr %203, align 8
  %153 = shl nuw i64 1, %152
  %154 = add i64 %153, %151
  store i64 %154, ptr %150, align 8
  br label %155
155:
  %156 = phi i64 [ %61, %136 ], [ %138, %146 ]
  %157 = icmp eq i64 %42, %211
  br i1 %157, label %158, label %39
158:
  br label %172
159:
  %160 = phi i64 [ %162, %159 ], [ %145, %144 ]
  %161 = phi i64 [ %163, %159 ], [ %53, %144 ]
  %162 = add nsw i64 %160, -1
  %163 = add nsw i64 %161, -1
  call fastcc void @copy_element_5(ptr %5, i64 %3, i64 %163, i64 %3, i64 %161, i64 %195)
  %164 = icmp samesign ugt i64 %160, 1
  br i1 %164, label %159, label %146
165:
  %166 = add i64 %195, 72
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = icmp eq i64 %168, 0
  br i1 %169, label %172, label %170
170:
  %171 = phi i64 [ 0, %13 ], [ 0, %172 ], [ %168, %165 ]
  store i64 %171, ptr %0, align 8
  ret void
172:
  %173 = icmp eq i64 %192, %16
  br i1 %173, label %170, label %190
174:
  %175 = phi i64 [ %176, %174 ], [ 0, %4 ]
  %176 = add nuw nsw i64 %175, 1
  %177 = shl i64 %175, 3
  %178 = add i64 %177, %3
  %179 = inttoptr i64 %178 to ptr
  %180 = load i64, ptr %179, align 8
  %181 = add i64 %177, %2
  %182 = inttoptr i64 %181 to ptr
  %183 = load i64, ptr %182, align 8
  %184 = add i64 %177, %9
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = and i64 %186, %183
  %188 = or i64 %187, %180
  store i64 %188, ptr %179, align 8
  %189 = icmp eq i64 %11, %176
  br i1 %189, label %13, label %174
190:
  %191 = phi i64 [ 0, %18 ], [ %192, %172 ]
  %192 = add nuw nsw i64 %191, 1
  %193 = mul nuw nsw i64 %191, 80
  %194 = load i64, ptr %20, align 8
  %195 = add nsw i64 %194, %193
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = shl i64 %197, 3
  %199 = add i64 %198, %2
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = add i64 %195, 8
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = ashr i64 %201, %204
  %206 = add i64 %195, 16
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = shl nsw i64 -1, %208
  %210 = xor i64 %209, -1
  %211 = and i64 %205, %210
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %172, label %23
}
define internal fastcc void @copy_element_5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = add i64 %5, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  br i1 %10, label %11, label %20
11:
  %12 = add i64 %5, 24
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %5, 56
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = mul nsw i64 %17, %4
  %19 = add nsw i64 %18, %14
  br label %112
20:
  %21 = add i64 %5, 32
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = icmp ne i64 %4, -9223372036854775808
  %25 = icmp ne i64 %9, -1
  %26 = or i1 %24, %25
  br i1 %26, label %27, label %43
27:
  %28 = srem i64 %4, %9
  %29 = xor i64 %28, %9
  %30 = icmp slt i64 %29, 0
  %31 = icmp ne i64 %28, 0
  %32 = and i1 %31, %30
  %33 = select i1 %32, i64 %9, i64 0
  %34 = add i64 %33, %28
  %35 = add i64 %5, 48
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = mul nsw i64 %34, %37
  %39 = add nsw i64 %38, %23
  %40 = sdiv i64 %4, %9
  %41 = sext i1 %32 to i64
  %42 = add i64 %40, %41
  br label %43
43:
  %44 = phi i64 [ %39, %27 ], [ %23, %20 ]
  %45 = phi i64 [ %42, %27 ], [ 0, %20 ]
  %46 = add i64 %5, 24
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add nsw i64 %48, %45
  %50 = add i64 %5, 56
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  br label %112
53:
  %54 = load i64, ptr %8, align 8
  %55 = icmp eq i64 %54, 0
  br i1 %55, label %56, label %62
56:
  %57 = load i64, ptr %125, align 8
  %58 = load i64, ptr %114, align 8
  %59 = mul nsw i64 %58, %2
  %60 = add nsw i64 %59, %57
  %61 = load i64, ptr %123, align 8
  br label %79
62:
  %63 = load i64, ptr %121, align 8
  %64 = srem i64 %2, %54
  %65 = xor i64 %64, %54
  %66 = icmp slt i64 %65, 0
  %67 = icmp ne i64 %64, 0
  %68 = and i1 %67, %66
  %69 = select i1 %68, i64 %54, i64 0
  %70 = add i64 %69, %64
  %71 = load i64, ptr %123, align 8
  %72 = mul nsw i64 %70, %71
  %73 = add nsw i64 %72, %63
  %74 = load i64, ptr %125, align 8
  %75 = sdiv i64 %2, %54
  %76 = sext i1 %68 to i64
  %77 = add i64 %75, %74
  %78 = add i64 %77, %76
  br label %79
79:
  %80 = phi i64 [ %61, %56 ], [ %71, %62 ]
  %81 = phi i64 [ 0, %56 ], [ %73, %62 ]
  %82 = phi i64 [ %60, %56 ], [ %78, %62 ]
  %83 = add nsw i64 %82, %127
  %84 = shl i64 %83, 3
  %85 = add i64 %84, %1
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = lshr i64 %87, %81
  %89 = icmp sgt i64 %80, 63
  %90 = shl nsw i64 -1, %80
  %91 = xor i64 %90, -1
  %92 = select i1 %89, i64 -1, i64 %91
  %93 = and i64 %92, %88
  br label %94
94:
  %95 = phi i64 [ %132, %129 ], [ %91, %79 ]
  %96 = phi i64 [ %130, %129 ], [ %80, %79 ]
  %97 = phi i64 [ 0, %129 ], [ %93, %79 ]
  %98 = add nsw i64 %127, %116
  %99 = shl i64 %98, 3
  %100 = add i64 %99, %3
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = icmp sgt i64 %96, 63
  %104 = select i1 %103, i64 -1, i64 %95
  %105 = shl i64 %104, %115
  %106 = xor i64 %105, -1
  %107 = and i64 %102, %106
  %108 = shl i64 %97, %115
  %109 = or i64 %107, %108
  store i64 %109, ptr %101, align 8
  %110 = icmp eq i64 %128, %113
  br i1 %110, label %111, label %126
111:
  store ptr null, ptr %0, align 8
  ret void
112:
  %113 = phi i64 [ %17, %11 ], [ %52, %43 ]
  %114 = phi ptr [ %16, %11 ], [ %51, %43 ]
  %115 = phi i64 [ 0, %11 ], [ %44, %43 ]
  %116 = phi i64 [ %19, %11 ], [ %49, %43 ]
  %117 = icmp slt i64 %113, 1
  br i1 %117, label %111, label %118
118:
  %119 = icmp sgt i64 %2, -1
  %120 = add i64 %5, 32
  %121 = inttoptr i64 %120 to ptr
  %122 = add i64 %5, 48
  %123 = inttoptr i64 %122 to ptr
  %124 = add i64 %5, 24
  %125 = inttoptr i64 %124 to ptr
  br label %126
126:
  %127 = phi i64 [ 0, %118 ], [ %128, %94 ]
  %128 = add nuw nsw i64 %127, 1
  br i1 %119, label %53, label %129
129:
  %130 = load i64, ptr %123, align 8
  %131 = shl nsw i64 -1, %130
  %132 = xor i64 %131, -1
  br label %94
}
define internal fastcc void @hash_words_6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 4
  br i1 %4, label %5, label %95
5:
  %6 = tail call i64 @llvm.usub.sat.i64(i64 %2, i64 12)
  %7 = icmp ult i64 %2, 13
  br i1 %7, label %50, label %8
8:
  %9 = phi i64 [ %48, %8 ], [ 0, %5 ]
  %10 = phi i64 [ %47, %8 ], [ -7046029254386353131, %5 ]
  %11 = shl nsw i64 %9, 3
  %12 = add nsw i64 %11, %1
  %13 = inttoptr i64 %12 to ptr
  %14 = load <8 x i32>, ptr %13, align 8
  %15 = add i64 %12, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load <8 x i32>, ptr %16, align 8
  %18 = add i64 %12, 64
  %19 = inttoptr i64 %18 to ptr
  %20 = load <8 x i32>, ptr %19, align 8
  %21 = add <8 x i32> %14, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %22 = bitcast <8 x i32> %21 to <4 x i64>
  %23 = bitcast <8 x i32> %21 to <4 x i64>
  %24 = and <4 x i64> %23, splat (i64 4294967295)
  %25 = lshr <4 x i64> %22, splat (i64 32)
  %26 = mul nuw <4 x i64> %24, %25
  %27 = add <8 x i32> %17, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %28 = bitcast <8 x i32> %27 to <4 x i64>
  %29 = bitcast <8 x i32> %27 to <4 x i64>
  %30 = and <4 x i64> %29, splat (i64 4294967295)
  %31 = lshr <4 x i64> %28, splat (i64 32)
  %32 = mul nuw <4 x i64> %30, %31
  %33 = add <8 x i32> %20, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %34 = bitcast <8 x i32> %33 to <4 x i64>
  %35 = bitcast <8 x i32> %33 to <4 x i64>
  %36 = and <4 x i64> %35, splat (i64 4294967295)
  %37 = lshr <4 x i64> %34, splat (i64 32)
  %38 = mul nuw <4 x i64> %36, %37
  %39 = add <4 x i64> %32, %26
  %40 = add <4 x i64> %39, %38
  %41 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %40)
  %42 = xor i64 %41, %10
  %43 = zext i64 %42 to i128
  %44 = mul nuw i128 %43, 15485907386658061715
  %45 = lshr i128 %44, 64
  %46 = xor i128 %45, %44
  %47 = trunc i128 %46 to i64
  %48 = add nuw nsw i64 %9, 12
  %49 = icmp slt i64 %48, %6
  br i1 %49, label %8, label %50
50:
  %51 = phi i64 [ -7046029254386353131, %5 ], [ %47, %8 ]
  %52 = shl nsw i64 %6, 3
  %53 = add nsw i64 %52, %1
  %54 = sub nsw i64 %2, %6
  %55 = inttoptr i64 %53 to ptr
  %56 = load <8 x i32>, ptr %55, align 8
  %57 = shl i64 %54, 2
  %58 = and i64 %57, -8
  %59 = add i64 %53, -16
  %60 = add i64 %59, %58
  %61 = inttoptr i64 %60 to ptr
  %62 = load <8 x i32>, ptr %61, align 8
  %63 = shl i64 %2, 3
  %64 = add i64 %1, -32
  %65 = add i64 %64, %63
  %66 = inttoptr i64 %65 to ptr
  %67 = load <8 x i32>, ptr %66, align 8
  %68 = add <8 x i32> %56, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %69 = bitcast <8 x i32> %68 to <4 x i64>
  %70 = bitcast <8 x i32> %68 to <4 x i64>
  %71 = and <4 x i64> %70, splat (i64 4294967295)
  %72 = lshr <4 x i64> %69, splat (i64 32)
  %73 = mul nuw <4 x i64> %71, %72
  %74 = add <8 x i32> %62, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %75 = bitcast <8 x i32> %74 to <4 x i64>
  %76 = bitcast <8 x i32> %74 to <4 x i64>
  %77 = and <4 x i64> %76, splat (i64 4294967295)
  %78 = lshr <4 x i64> %75, splat (i64 32)
  %79 = mul nuw <4 x i64> %77, %78
  %80 = add <8 x i32> %67, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %81 = bitcast <8 x i32> %80 to <4 x i64>
  %82 = bitcast <8 x i32> %80 to <4 x i64>
  %83 = and <4 x i64> %82, splat (i64 4294967295)
  %84 = lshr <4 x i64> %81, splat (i64 32)
  %85 = mul nuw <4 x i64> %83, %84
  %86 = add <4 x i64> %79, %73
  %87 = add <4 x i64> %86, %85
  %88 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %87)
  %89 = xor i64 %88, %51
  %90 = zext i64 %89 to i128
  %91 = mul nuw i128 %90, 15485907386658061715
  %92 = lshr i128 %91, 64
  %93 = xor i128 %92, %91
  %94 = trunc i128 %93 to i64
  br label %148
95:
  %96 = add nsw i64 %2, -1
  %97 = icmp slt i64 %2, 2
  br i1 %97, label %98, label %116
98:
  %99 = phi i64 [ -7046029254386353131, %116 ], [ -7046029254386353131, %95 ], [ %146, %126 ]
  %100 = and i64 %2, 1
  %101 = icmp eq i64 %100, 0
  br i1 %101, label %108, label %102
102:
  %103 = shl i64 %96, 3
  %104 = add i64 %103, %1
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = xor i64 %106, %99
  br label %108
108:
  %109 = phi i64 [ %107, %102 ], [ %99, %98 ]
  %110 = lshr i64 %109, 32
  %111 = xor i64 %110, %109
  %112 = mul i64 %111, -2960836687051489901
  %113 = lshr i64 %112, 32
  %114 = xor i64 %113, %112
  %115 = mul i64 %114, -2960836687051489901
  br label %148
116:
  %117 = and i64 %96, -9223372036854775807
  %118 = icmp eq i64 %117, 1
  %119 = icmp ne i64 %2, 2
  %120 = zext i1 %119 to i64
  %121 = zext i1 %118 to i64
  %122 = add nuw nsw i64 %121, %120
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %98, label %124
124:
  %125 = add i64 %1, 8
  br label %126
126:
  %127 = phi i64 [ -7046029254386353131, %124 ], [ %146, %126 ]
  %128 = phi i64 [ %122, %124 ], [ %130, %126 ]
  %129 = phi i64 [ 0, %124 ], [ %131, %126 ]
  %130 = add nsw i64 %128, -1
  %131 = add nuw nsw i64 %129, 2
  %132 = shl i64 %129, 3
  %133 = add i64 %132, %1
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = xor i64 %135, -2960836687051489901
  %137 = add i64 %125, %132
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = xor i64 %139, %127
  %141 = zext i64 %136 to i128
  %142 = zext i64 %140 to i128
  %143 = mul nuw i128 %142, %141
  %144 = lshr i128 %143, 64
  %145 = xor i128 %144, %143
  %146 = trunc i128 %145 to i64
  %147 = icmp samesign ugt i64 %128, 1
  br i1 %147, label %126, label %98
148:
  %149 = phi i64 [ %94, %50 ], [ %115, %108 ]
  %150 = lshr i64 %149, 33
  store i64 %150, ptr %0, align 8
  ret void
}
define internal fastcc void @add_node_7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 160
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @find_node_8(ptr %5, i64 %1, i64 %2, i64 %8)
  %9 = load i64, ptr %5, align 8
  %10 = icmp eq i64 %9, %8
  br i1 %10, label %11, label %62
11:
  %12 = add i64 %1, 192
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %1 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = shl i64 %16, 4
  %18 = or disjoint i64 %17, 8
  %19 = mul nsw i64 %18, %8
  %20 = add nsw i64 %19, %14
  %21 = shl nsw i64 %16, 1
  %22 = or disjoint i64 %21, 1
  %23 = icmp slt i64 %22, 4
  br i1 %23, label %35, label %24
24:
  %25 = phi i64 [ %33, %24 ], [ 4, %11 ]
  %26 = phi i64 [ %25, %24 ], [ 0, %11 ]
  %27 = shl nsw i64 %26, 3
  %28 = add nsw i64 %27, %2
  %29 = add nsw i64 %27, %20
  %30 = inttoptr i64 %28 to ptr
  %31 = load <4 x i64>, ptr %30, align 8
  %32 = inttoptr i64 %29 to ptr
  store <4 x i64> %31, ptr %32, align 8
  %33 = add nuw nsw i64 %25, 4
  %34 = icmp sgt i64 %33, %22
  br i1 %34, label %35, label %24
35:
  %36 = phi i64 [ 0, %11 ], [ %25, %24 ]
  %37 = and i64 %16, 1
  %38 = icmp eq i64 %37, 0
  br i1 %38, label %47, label %39
39:
  %40 = shl nsw i64 %36, 3
  %41 = add nsw i64 %40, %2
  %42 = add nsw i64 %40, %20
  %43 = inttoptr i64 %41 to ptr
  %44 = load <2 x i64>, ptr %43, align 8
  %45 = inttoptr i64 %42 to ptr
  store <2 x i64> %44, ptr %45, align 8
  %46 = or disjoint i64 %36, 2
  br label %47
47:
  %48 = phi i64 [ %46, %39 ], [ %36, %35 ]
  %49 = shl i64 %48, 3
  %50 = add i64 %49, %2
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %49, %20
  %54 = inttoptr i64 %53 to ptr
  store i64 %52, ptr %54, align 8
  %55 = add i64 %1, 200
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = shl i64 %8, 3
  %59 = add i64 %57, %58
  %60 = inttoptr i64 %59 to ptr
  store i64 %3, ptr %60, align 8
  %61 = add nsw i64 %8, 1
  store i64 %61, ptr %7, align 8
  br label %62
62:
  store ptr null, ptr %0, align 8
  ret void
}
define internal fastcc void @find_node_8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 208
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = inttoptr i64 %1 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %10, 1
  %12 = or disjoint i64 %11, 1
  store i64 0, ptr %5, align 8
  call fastcc void @hash_words_6(ptr %5, i64 %2, i64 %12)
  %13 = load i64, ptr %5, align 8
  %14 = add i64 %1, 168
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = and i64 %13, 65535
  %18 = shl nuw nsw i64 %17, 3
  %19 = add i64 %18, %8
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = ashr i64 %21, 16
  %23 = icmp eq i64 %22, %16
  br i1 %23, label %24, label %144
24:
  %25 = add i64 %1, 192
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = shl i64 %10, 4
  %29 = or disjoint i64 %28, 8
  %30 = icmp sgt i64 %10, 1
  %31 = and i64 %10, 1
  %32 = icmp eq i64 %31, 0
  %33 = inttoptr i64 %2 to ptr
  %34 = tail call i64 @llvm.usub.sat.i64(i64 %12, i64 12)
  %35 = icmp samesign ult i64 %12, 13
  %36 = shl nsw i64 %34, 3
  %37 = add nsw i64 %36, %2
  %38 = sub nsw i64 %12, %34
  %39 = add nsw i64 %38, -4
  %40 = inttoptr i64 %37 to ptr
  %41 = shl i64 %39, 2
  %42 = and i64 %41, -8
  %43 = add i64 %42, %37
  %44 = inttoptr i64 %43 to ptr
  %45 = shl i64 %39, 3
  %46 = add i64 %45, %37
  %47 = inttoptr i64 %46 to ptr
  br label %57
48:
  %49 = add nuw nsw i64 %59, 1
  %50 = and i64 %49, 65535
  %51 = shl nuw nsw i64 %50, 3
  %52 = add i64 %51, %8
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = ashr i64 %54, 16
  %56 = icmp eq i64 %55, %16
  br i1 %56, label %57, label %144
57:
  %58 = phi i64 [ %21, %24 ], [ %54, %48 ]
  %59 = phi i64 [ %17, %24 ], [ %50, %48 ]
  %60 = and i64 %58, 65535
  %61 = mul nsw i64 %60, %29
  %62 = add nsw i64 %27, %61
  br i1 %30, label %63, label %118
63:
  br i1 %35, label %97, label %64
64:
  %65 = phi i64 [ %95, %64 ], [ 0, %63 ]
  %66 = phi i64 [ %94, %64 ], [ 0, %63 ]
  %67 = shl nsw i64 %65, 3
  %68 = add nsw i64 %67, %2
  %69 = add nsw i64 %67, %62
  %70 = inttoptr i64 %68 to ptr
  %71 = load <4 x i64>, ptr %70, align 8
  %72 = add i64 %68, 32
  %73 = inttoptr i64 %72 to ptr
  %74 = load <4 x i64>, ptr %73, align 8
  %75 = add i64 %68, 64
  %76 = inttoptr i64 %75 to ptr
  %77 = load <4 x i64>, ptr %76, align 8
  %78 = inttoptr i64 %69 to ptr
  %79 = load <4 x i64>, ptr %78, align 8
  %80 = add i64 %69, 32
  %81 = inttoptr i64 %80 to ptr
  %82 = load <4 x i64>, ptr %81, align 8
  %83 = add i64 %69, 64
  %84 = inttoptr i64 %83 to ptr
  %85 = load <4 x i64>, ptr %84, align 8
  %86 = icmp ne <4 x i64> %71, %79
  %87 = icmp ne <4 x i64> %74, %82
  %88 = or <4 x i1> %86, %87
  %89 = icmp ne <4 x i64> %77, %85
  %90 = or <4 x i1> %88, %89
  %91 = bitcast <4 x i1> %90 to i4
  %92 = icmp ne i4 %91, 0
  %93 = zext i1 %92 to i64
  %94 = or i64 %66, %93
  %95 = add nuw nsw i64 %65, 12
  %96 = icmp slt i64 %95, %34
  br i1 %96, label %64, label %97
97:
  %98 = phi i64 [ 0, %63 ], [ %94, %64 ]
  %99 = add nsw i64 %62, %36
  %100 = load <4 x i64>, ptr %40, align 8
  %101 = load <4 x i64>, ptr %44, align 8
  %102 = load <4 x i64>, ptr %47, align 8
  %103 = inttoptr i64 %99 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = add i64 %99, %42
  %106 = inttoptr i64 %105 to ptr
  %107 = load <4 x i64>, ptr %106, align 8
  %108 = add i64 %99, %45
  %109 = inttoptr i64 %108 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  %111 = icmp ne <4 x i64> %100, %104
  %112 = icmp ne <4 x i64> %101, %107
  %113 = or <4 x i1> %111, %112
  %114 = icmp ne <4 x i64> %102, %110
  %115 = or <4 x i1> %113, %114
  %116 = bitcast <4 x i1> %115 to i4
  %117 = icmp ne i4 %116, 0
  br label %136
118:
  br i1 %32, label %126, label %119
119:
  %120 = load <2 x i64>, ptr %33, align 8
  %121 = inttoptr i64 %62 to ptr
  %122 = load <2 x i64>, ptr %121, align 8
  %123 = icmp ne <2 x i64> %120, %122
  %124 = bitcast <2 x i1> %123 to i2
  %125 = zext i2 %124 to i64
  br label %126
126:
  %127 = phi i64 [ %125, %119 ], [ 0, %118 ]
  %128 = phi i64 [ 16, %119 ], [ 0, %118 ]
  %129 = add i64 %128, %2
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = add i64 %128, %62
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = icmp ne i64 %131, %134
  br label %136
136:
  %137 = phi i1 [ %117, %97 ], [ %135, %126 ]
  %138 = phi i64 [ %98, %97 ], [ %127, %126 ]
  %139 = zext i1 %137 to i64
  %140 = or i64 %138, %139
  %141 = icmp eq i64 %140, 0
  br i1 %141, label %142, label %48
142:
  %143 = phi i64 [ %3, %144 ], [ %3, %147 ], [ %60, %136 ]
  store i64 %143, ptr %0, align 8
  ret void
144:
  %145 = phi ptr [ %20, %4 ], [ %53, %48 ]
  %146 = icmp sgt i64 %3, -1
  br i1 %146, label %147, label %142
147:
  %148 = shl i64 %16, 16
  %149 = or i64 %148, %3
  store i64 %149, ptr %145, align 8
  br label %142
}
define internal fastcc void @take_steps_9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add i64 %1, 296
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = inttoptr i64 %1 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %10, 1
  %12 = or disjoint i64 %11, 1
  %13 = icmp slt i64 %12, 4
  br i1 %13, label %25, label %14
14:
  %15 = phi i64 [ %23, %14 ], [ 4, %5 ]
  %16 = phi i64 [ %15, %14 ], [ 0, %5 ]
  %17 = shl nsw i64 %16, 3
  %18 = add nsw i64 %17, %2
  %19 = add nsw i64 %17, %8
  %20 = inttoptr i64 %18 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  %22 = inttoptr i64 %19 to ptr
  store <4 x i64> %21, ptr %22, align 8
  %23 = add nuw nsw i64 %15, 4
  %24 = icmp sgt i64 %23, %12
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %5 ], [ %15, %14 ]
  %27 = and i64 %10, 1
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %37, label %29
29:
  %30 = shl nsw i64 %26, 3
  %31 = add nsw i64 %30, %2
  %32 = add nsw i64 %30, %8
  %33 = inttoptr i64 %31 to ptr
  %34 = load <2 x i64>, ptr %33, align 8
  %35 = inttoptr i64 %32 to ptr
  store <2 x i64> %34, ptr %35, align 8
  %36 = or disjoint i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = shl i64 %38, 3
  %40 = add i64 %39, %2
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %39, %8
  %44 = inttoptr i64 %43 to ptr
  store i64 %42, ptr %44, align 8
  %45 = load i64, ptr %9, align 8
  %46 = shl i64 %45, 4
  %47 = add i64 %46, %8
  %48 = inttoptr i64 %47 to ptr
  store i64 %3, ptr %48, align 8
  %49 = add i64 %1, 160
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %1, 144
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = add i64 %1, 192
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = load i64, ptr %9, align 8
  %59 = add i64 %1, 264
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  br label %62
62:
  %63 = phi i64 [ 0, %37 ], [ %64, %62 ]
  %64 = add nuw nsw i64 %63, 1
  %65 = shl i64 %63, 3
  %66 = add i64 %65, %61
  %67 = inttoptr i64 %66 to ptr
  store i64 0, ptr %67, align 8
  %68 = icmp eq i64 %64, 4
  br i1 %68, label %69, label %62
69:
  %70 = shl i64 %58, 4
  %71 = or disjoint i64 %70, 8
  %72 = mul nsw i64 %71, %51
  %73 = add nsw i64 %72, %57
  %74 = sub nsw i64 %54, %51
  %75 = add i64 %1, 16
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = add i64 %77, 8
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = load i64, ptr %60, align 8
  %82 = inttoptr i64 %80 to ptr
  %83 = tail call i64 %82(i64 %8, i64 %73, i64 %74, i64 %4, i64 %81)
  %84 = icmp sgt i64 %83, %74
  %85 = select i1 %84, i64 -2, i64 %83
  store i64 %85, ptr %0, align 8
  ret void
}
define internal fastcc void @only_sends_10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = inttoptr i64 %1 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %1, 192
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %5, 3
  %10 = add nsw i64 %8, %9
  %11 = add nsw i64 %9, %2
  %12 = add i64 %1, 80
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp slt i64 %5, 1
  br i1 %15, label %111, label %16
16:
  %17 = phi i64 [ %32, %16 ], [ 0, %3 ]
  %18 = phi i64 [ %19, %16 ], [ 0, %3 ]
  %19 = add nuw nsw i64 %18, 1
  %20 = shl i64 %18, 3
  %21 = add i64 %10, %20
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %11, %20
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = xor i64 %26, %23
  %28 = add i64 %20, %14
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = and i64 %27, %30
  %32 = or i64 %31, %17
  %33 = icmp eq i64 %5, %19
  br i1 %33, label %34, label %16
34:
  %35 = icmp eq i64 %32, 0
  br i1 %35, label %38, label %36
36:
  %37 = phi i8 [ %140, %137 ], [ 0, %34 ]
  store i8 %37, ptr %0, align 1
  ret void
38:
  %39 = icmp samesign ugt i64 %5, 3
  br i1 %39, label %40, label %111
40:
  %41 = tail call i64 @llvm.usub.sat.i64(i64 %5, i64 12)
  %42 = icmp samesign ult i64 %5, 13
  br i1 %42, label %76, label %43
43:
  %44 = phi i64 [ %74, %43 ], [ 0, %40 ]
  %45 = phi i64 [ %73, %43 ], [ 0, %40 ]
  %46 = shl nsw i64 %44, 3
  %47 = add nsw i64 %46, %8
  %48 = add nsw i64 %46, %2
  %49 = inttoptr i64 %47 to ptr
  %50 = load <4 x i64>, ptr %49, align 8
  %51 = add i64 %47, 32
  %52 = inttoptr i64 %51 to ptr
  %53 = load <4 x i64>, ptr %52, align 8
  %54 = add i64 %47, 64
  %55 = inttoptr i64 %54 to ptr
  %56 = load <4 x i64>, ptr %55, align 8
  %57 = inttoptr i64 %48 to ptr
  %58 = load <4 x i64>, ptr %57, align 8
  %59 = add i64 %48, 32
  %60 = inttoptr i64 %59 to ptr
  %61 = load <4 x i64>, ptr %60, align 8
  %62 = add i64 %48, 64
  %63 = inttoptr i64 %62 to ptr
  %64 = load <4 x i64>, ptr %63, align 8
  %65 = icmp ne <4 x i64> %50, %58
  %66 = icmp ne <4 x i64> %53, %61
  %67 = or <4 x i1> %65, %66
  %68 = icmp ne <4 x i64> %56, %64
  %69 = or <4 x i1> %67, %68
  %70 = bitcast <4 x i1> %69 to i4
  %71 = icmp ne i4 %70, 0
  %72 = zext i1 %71 to i64
  %73 = or i64 %45, %72
  %74 = add nuw nsw i64 %44, 12
  %75 = icmp slt i64 %74, %41
  br i1 %75, label %43, label %76
76:
  %77 = phi i64 [ 0, %40 ], [ %73, %43 ]
  %78 = shl nsw i64 %41, 3
  %79 = add nsw i64 %78, %8
  %80 = add nsw i64 %78, %2
  %81 = sub nsw i64 %5, %41
  %82 = add nsw i64 %81, -4
  %83 = inttoptr i64 %79 to ptr
  %84 = load <4 x i64>, ptr %83, align 8
  %85 = shl i64 %82, 2
  %86 = and i64 %85, -8
  %87 = add i64 %86, %79
  %88 = inttoptr i64 %87 to ptr
  %89 = load <4 x i64>, ptr %88, align 8
  %90 = shl i64 %82, 3
  %91 = add i64 %90, %79
  %92 = inttoptr i64 %91 to ptr
  %93 = load <4 x i64>, ptr %92, align 8
  %94 = inttoptr i64 %80 to ptr
  %95 = load <4 x i64>, ptr %94, align 8
  %96 = add i64 %86, %80
  %97 = inttoptr i64 %96 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = add i64 %90, %80
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = icmp ne <4 x i64> %84, %95
  %103 = icmp ne <4 x i64> %89, %98
  %104 = or <4 x i1> %102, %103
  %105 = icmp ne <4 x i64> %93, %101
  %106 = or <4 x i1> %104, %105
  %107 = bitcast <4 x i1> %106 to i4
  %108 = icmp ne i4 %107, 0
  %109 = zext i1 %108 to i64
  %110 = or i64 %77, %109
  br label %137
111:
  %112 = and i64 %5, 2
  %113 = icmp eq i64 %112, 0
  br i1 %113, label %122, label %114
114:
  %115 = inttoptr i64 %8 to ptr
  %116 = load <2 x i64>, ptr %115, align 8
  %117 = inttoptr i64 %2 to ptr
  %118 = load <2 x i64>, ptr %117, align 8
  %119 = icmp ne <2 x i64> %116, %118
  %120 = bitcast <2 x i1> %119 to i2
  %121 = zext i2 %120 to i64
  br label %122
122:
  %123 = phi i64 [ %121, %114 ], [ 0, %111 ]
  %124 = phi i64 [ 16, %114 ], [ 0, %111 ]
  %125 = and i64 %5, 1
  %126 = icmp eq i64 %125, 0
  br i1 %126, label %137, label %127
127:
  %128 = add i64 %124, %8
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = add i64 %124, %2
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = icmp ne i64 %130, %133
  %135 = zext i1 %134 to i64
  %136 = or i64 %123, %135
  br label %137
137:
  %138 = phi i64 [ %110, %76 ], [ %136, %127 ], [ %123, %122 ]
  %139 = icmp eq i64 %138, 0
  %140 = zext i1 %139 to i8
  br label %36
}
define internal fastcc void @select_inbox_11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca ptr, align 8
  %8 = add i64 %1, 56
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %18, label %12
12:
  %13 = add i64 %1, 64
  %14 = inttoptr i64 %13 to ptr
  %15 = add i64 %2, 16
  %16 = inttoptr i64 %15 to ptr
  %17 = icmp eq i64 %5, 0
  br label %19
18:
  store ptr null, ptr %0, align 8
  ret void
19:
  %20 = phi i64 [ 0, %12 ], [ %21, %217 ]
  %21 = add nuw nsw i64 %20, 1
  %22 = load i64, ptr %14, align 8
  %23 = mul nuw nsw i64 %20, 80
  %24 = add nsw i64 %22, %23
  %25 = load i64, ptr %16, align 8
  %26 = shl i64 %20, 3
  %27 = add i64 %25, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = inttoptr i64 %24 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl i64 %31, 3
  %33 = add i64 %32, %4
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add i64 %24, 8
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = ashr i64 %35, %38
  %40 = add i64 %24, 16
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = shl nsw i64 -1, %42
  %44 = xor i64 %43, -1
  %45 = and i64 %39, %44
  %46 = add i64 %32, %3
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = ashr i64 %48, %38
  %50 = and i64 %49, %44
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %129, label %52
52:
  %53 = add i64 %24, 56
  %54 = inttoptr i64 %53 to ptr
  %55 = add i64 %24, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = add i64 %24, 32
  %58 = inttoptr i64 %57 to ptr
  %59 = add i64 %24, 48
  %60 = inttoptr i64 %59 to ptr
  %61 = add i64 %24, 24
  %62 = inttoptr i64 %61 to ptr
  %63 = inttoptr i64 %29 to ptr
  %64 = add nsw i64 %29, 8
  br label %147
65:
  %66 = load i64, ptr %62, align 8
  %67 = mul nsw i64 %151, %149
  %68 = add nsw i64 %66, %67
  br label %85
69:
  %70 = sdiv i64 %149, %152
  %71 = srem i64 %149, %152
  %72 = icmp ne i64 %71, 0
  %73 = icmp slt i64 %152, 0
  %74 = and i1 %73, %72
  %75 = sext i1 %74 to i64
  %76 = add i64 %70, %75
  %77 = select i1 %74, i64 %152, i64 0
  %78 = add i64 %77, %71
  %79 = load i64, ptr %60, align 8
  %80 = mul nsw i64 %78, %79
  %81 = load i64, ptr %58, align 8
  %82 = add nsw i64 %80, %81
  %83 = load i64, ptr %62, align 8
  %84 = add nsw i64 %76, %83
  br label %85
85:
  %86 = phi i64 [ 0, %65 ], [ %82, %69 ]
  %87 = phi i64 [ %68, %65 ], [ %84, %69 ]
  %88 = load i64, ptr %63, align 8
  %89 = tail call i64 @llvm.smax.i64(i64 %88, i64 0)
  %90 = shl nsw i64 %151, 4
  %91 = icmp slt i64 %151, 1
  br label %92
92:
  %93 = phi i64 [ %89, %85 ], [ %100, %97 ]
  %94 = phi i64 [ 0, %85 ], [ %101, %97 ]
  %95 = icmp eq i64 %94, %89
  br i1 %95, label %96, label %99
96:
  br i1 %17, label %127, label %144
97:
  %98 = icmp eq i64 %125, 0
  br i1 %98, label %154, label %92
99:
  %100 = add nsw i64 %93, -1
  %101 = add nuw i64 %94, 1
  %102 = mul nsw i64 %90, %94
  %103 = add nsw i64 %64, %102
  br i1 %91, label %154, label %104
104:
  %105 = phi i64 [ %125, %104 ], [ 0, %99 ]
  %106 = phi i64 [ %107, %104 ], [ 0, %99 ]
  %107 = add nuw nsw i64 %106, 1
  %108 = add nsw i64 %106, %87
  %109 = shl i64 %108, 3
  %110 = add i64 %109, %3
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = lshr i64 %112, %86
  %114 = shl i64 %106, 3
  %115 = add i64 %114, %103
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = and i64 %113, %117
  %119 = add nuw nsw i64 %106, %151
  %120 = shl i64 %119, 3
  %121 = add i64 %120, %103
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = xor i64 %118, %123
  %125 = or i64 %124, %105
  %126 = icmp eq i64 %151, %107
  br i1 %126, label %97, label %104
127:
  call fastcc void @copy_element_5(ptr %7, i64 %3, i64 %149, i64 %4, i64 %148, i64 %24)
  %128 = add nsw i64 %148, 1
  br label %144
129:
  %130 = phi i64 [ 0, %19 ], [ %145, %144 ]
  %131 = sub i64 %45, %130
  %132 = icmp slt i64 %131, 1
  br i1 %132, label %217, label %133
133:
  %134 = add i64 %24, 40
  %135 = inttoptr i64 %134 to ptr
  %136 = add i64 %24, 32
  %137 = inttoptr i64 %136 to ptr
  %138 = add i64 %24, 48
  %139 = inttoptr i64 %138 to ptr
  %140 = add i64 %24, 24
  %141 = inttoptr i64 %140 to ptr
  %142 = add i64 %24, 56
  %143 = inttoptr i64 %142 to ptr
  br label %158
144:
  %145 = phi i64 [ %128, %127 ], [ %148, %154 ], [ %148, %96 ]
  %146 = icmp eq i64 %150, %50
  br i1 %146, label %129, label %147
147:
  %148 = phi i64 [ 0, %52 ], [ %145, %144 ]
  %149 = phi i64 [ 0, %52 ], [ %150, %144 ]
  %150 = add nuw nsw i64 %149, 1
  %151 = load i64, ptr %54, align 8
  %152 = load i64, ptr %56, align 8
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %65, label %69
154:
  %155 = phi i64 [ %89, %99 ], [ %93, %97 ]
  %156 = icmp sgt i64 %155, 0
  %157 = xor i1 %17, %156
  br i1 %157, label %127, label %144
158:
  %159 = phi i64 [ %130, %133 ], [ %160, %215 ]
  %160 = add i64 %159, 1
  %161 = load i64, ptr %135, align 8
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %163, label %168
163:
  %164 = load i64, ptr %141, align 8
  %165 = load i64, ptr %143, align 8
  %166 = mul nsw i64 %165, %159
  %167 = add nsw i64 %166, %164
  br label %193
168:
  %169 = load i64, ptr %137, align 8
  %170 = icmp ne i64 %159, -9223372036854775808
  %171 = icmp ne i64 %161, -1
  %172 = or i1 %170, %171
  br i1 %172, label %173, label %187
173:
  %174 = srem i64 %159, %161
  %175 = xor i64 %174, %161
  %176 = icmp slt i64 %175, 0
  %177 = icmp ne i64 %174, 0
  %178 = and i1 %177, %176
  %179 = select i1 %178, i64 %161, i64 0
  %180 = add i64 %179, %174
  %181 = load i64, ptr %139, align 8
  %182 = mul nsw i64 %180, %181
  %183 = add nsw i64 %182, %169
  %184 = sdiv i64 %159, %161
  %185 = sext i1 %178 to i64
  %186 = add i64 %184, %185
  br label %187
187:
  %188 = phi i64 [ %183, %173 ], [ %169, %168 ]
  %189 = phi i64 [ %186, %173 ], [ 0, %168 ]
  %190 = load i64, ptr %141, align 8
  %191 = add nsw i64 %190, %189
  %192 = load i64, ptr %143, align 8
  br label %193
193:
  %194 = phi i64 [ %165, %163 ], [ %192, %187 ]
  %195 = phi i64 [ 0, %163 ], [ %188, %187 ]
  %196 = phi i64 [ %167, %163 ], [ %191, %187 ]
  %197 = icmp slt i64 %194, 1
  br i1 %197, label %215, label %198
198:
  %199 = phi i64 [ %200, %198 ], [ 0, %193 ]
  %200 = add nuw nsw i64 %199, 1
  %201 = load i64, ptr %139, align 8
  %202 = shl nsw i64 -1, %201
  %203 = xor i64 %202, -1
  %204 = add nsw i64 %199, %196
  %205 = shl i64 %204, 3
  %206 = add i64 %205, %4
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = icmp sgt i64 %201, 63
  %210 = select i1 %209, i64 -1, i64 %203
  %211 = shl i64 %210, %195
  %212 = xor i64 %211, -1
  %213 = and i64 %208, %212
  store i64 %213, ptr %207, align 8
  %214 = icmp eq i64 %200, %194
  br i1 %214, label %215, label %198
215:
  %216 = icmp eq i64 %160, %45
  br i1 %216, label %217, label %158
217:
  %218 = sub nsw i64 %130, %45
  %219 = load i64, ptr %30, align 8
  %220 = shl i64 %219, 3
  %221 = add i64 %220, %4
  %222 = inttoptr i64 %221 to ptr
  %223 = load i64, ptr %222, align 8
  %224 = load i64, ptr %37, align 8
  %225 = shl i64 %218, %224
  %226 = add i64 %225, %223
  store i64 %226, ptr %222, align 8
  %227 = icmp eq i64 %21, %10
  br i1 %227, label %18, label %19
}
define internal fastcc void @add_results_12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, i64 %7, i64 %8) nounwind {
  %10 = alloca ptr, align 8
  %11 = alloca i64, align 8
  %12 = alloca ptr, align 8
  %13 = alloca ptr, align 8
  %14 = alloca i64, align 8
  %15 = alloca i64, align 8
  store i64 0, ptr %15, align 8
  %16 = alloca ptr, align 8
  %17 = alloca i64, align 8
  store i64 0, ptr %17, align 8
  %18 = inttoptr i64 %1 to ptr
  %19 = add i64 %3, 16
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = icmp slt i64 %21, 1
  br i1 %22, label %79, label %23
23:
  %24 = load i64, ptr %18, align 8
  %25 = add i64 %1, 8
  %26 = inttoptr i64 %25 to ptr
  %27 = add i64 %3, 32
  %28 = shl i64 %24, 4
  %29 = icmp ne i64 %4, 0
  %30 = shl nsw i64 %24, 3
  %31 = add i64 %2, 8
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %1, 96
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %1, 280
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %1, 24
  %38 = inttoptr i64 %37 to ptr
  %39 = add i64 %1, 304
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %1, 32
  %42 = inttoptr i64 %41 to ptr
  %43 = add i64 %1, 288
  %44 = inttoptr i64 %43 to ptr
  br label %347
45:
  %46 = tail call i64 @llvm.smin.i64(i64 %7, i64 %348)
  %47 = mul nsw i64 %46, %30
  %48 = add nsw i64 %47, %6
  %49 = load i64, ptr %32, align 8
  %50 = icmp slt i64 %351, 1
  br i1 %50, label %51, label %55
51:
  %52 = load i64, ptr %34, align 8
  %53 = icmp eq i64 %52, 1
  br i1 %53, label %54, label %75
54:
  call fastcc void @select_inbox_11(ptr %13, i64 %1, i64 %2, i64 %5, i64 %48, i64 0)
  call fastcc void @deliver_4(ptr %14, i64 %1, i64 %359, i64 %48)
  br label %75
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %45 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = shl i64 %56, 3
  %59 = add i64 %58, %5
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %58, %49
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = xor i64 %64, -1
  %66 = and i64 %61, %65
  %67 = add i64 %58, %359
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = and i64 %69, %64
  %71 = or i64 %70, %66
  %72 = add i64 %58, %48
  %73 = inttoptr i64 %72 to ptr
  store i64 %71, ptr %73, align 8
  %74 = icmp eq i64 %351, %57
  br i1 %74, label %51, label %55
75:
  %76 = add nsw i64 %359, %30
  store i64 0, ptr %15, align 8
  call fastcc void @deliver_4(ptr %15, i64 %1, i64 %76, i64 %48)
  %77 = load i64, ptr %15, align 8
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %81, label %79
79:
  %80 = phi i64 [ %8, %9 ], [ %340, %339 ], [ %77, %75 ], [ %345, %344 ]
  store i64 %80, ptr %0, align 8
  ret void
81:
  call fastcc void @discard_2(ptr %16, i64 %1, i64 %48)
  %82 = icmp eq i64 %362, 2
  br i1 %82, label %83, label %339
83:
  %84 = load i64, ptr %36, align 8
  %85 = load i64, ptr %32, align 8
  %86 = load i64, ptr %18, align 8
  %87 = icmp slt i64 %86, 1
  br i1 %87, label %88, label %92
88:
  %89 = load i64, ptr %34, align 8
  %90 = icmp eq i64 %89, 1
  br i1 %90, label %91, label %112
91:
  call fastcc void @select_inbox_11(ptr %10, i64 %1, i64 %2, i64 %5, i64 %84, i64 0)
  call fastcc void @deliver_4(ptr %11, i64 %1, i64 %359, i64 %84)
  br label %112
92:
  %93 = phi i64 [ %94, %92 ], [ 0, %83 ]
  %94 = add nuw nsw i64 %93, 1
  %95 = shl i64 %93, 3
  %96 = add i64 %95, %5
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = add i64 %95, %85
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = xor i64 %101, -1
  %103 = and i64 %98, %102
  %104 = add i64 %95, %359
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = and i64 %106, %101
  %108 = or i64 %107, %103
  %109 = add i64 %95, %84
  %110 = inttoptr i64 %109 to ptr
  store i64 %108, ptr %110, align 8
  %111 = icmp eq i64 %86, %94
  br i1 %111, label %88, label %92
112:
  call fastcc void @discard_2(ptr %12, i64 %1, i64 %84)
  %113 = load i64, ptr %38, align 8
  %114 = load i64, ptr %40, align 8
  %115 = load i64, ptr %42, align 8
  %116 = inttoptr i64 %113 to ptr
  %117 = tail call i64 %116(i64 %84, i64 %114, i64 %115)
  %118 = load i64, ptr %40, align 8
  %119 = load i64, ptr %18, align 8
  %120 = icmp slt i64 %119, 4
  br i1 %120, label %132, label %121
121:
  %122 = phi i64 [ %130, %121 ], [ 4, %112 ]
  %123 = phi i64 [ %122, %121 ], [ 0, %112 ]
  %124 = shl nsw i64 %123, 3
  %125 = add nsw i64 %124, %118
  %126 = add nsw i64 %124, %84
  %127 = inttoptr i64 %125 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = inttoptr i64 %126 to ptr
  store <4 x i64> %128, ptr %129, align 8
  %130 = add nuw nsw i64 %122, 4
  %131 = icmp sgt i64 %130, %119
  br i1 %131, label %132, label %121
132:
  %133 = phi i64 [ 0, %112 ], [ %122, %121 ]
  %134 = and i64 %119, 2
  %135 = icmp eq i64 %134, 0
  br i1 %135, label %144, label %136
136:
  %137 = shl nsw i64 %133, 3
  %138 = add nsw i64 %137, %118
  %139 = add nsw i64 %137, %84
  %140 = inttoptr i64 %138 to ptr
  %141 = load <2 x i64>, ptr %140, align 8
  %142 = inttoptr i64 %139 to ptr
  store <2 x i64> %141, ptr %142, align 8
  %143 = or disjoint i64 %133, 2
  br label %144
144:
  %145 = phi i64 [ %143, %136 ], [ %133, %132 ]
  %146 = and i64 %119, 1
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %155, label %148
148:
  %149 = shl i64 %145, 3
  %150 = add i64 %149, %118
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = add i64 %149, %84
  %154 = inttoptr i64 %153 to ptr
  store i64 %152, ptr %154, align 8
  br label %155
155:
  %156 = load i64, ptr %44, align 8
  %157 = load i64, ptr %18, align 8
  %158 = icmp slt i64 %157, 4
  br i1 %158, label %170, label %159
159:
  %160 = phi i64 [ %168, %159 ], [ 4, %155 ]
  %161 = phi i64 [ %160, %159 ], [ 0, %155 ]
  %162 = shl nsw i64 %161, 3
  %163 = add nsw i64 %162, %48
  %164 = add nsw i64 %162, %156
  %165 = inttoptr i64 %163 to ptr
  %166 = load <4 x i64>, ptr %165, align 8
  %167 = inttoptr i64 %164 to ptr
  store <4 x i64> %166, ptr %167, align 8
  %168 = add nuw nsw i64 %160, 4
  %169 = icmp sgt i64 %168, %157
  br i1 %169, label %170, label %159
170:
  %171 = phi i64 [ 0, %155 ], [ %160, %159 ]
  %172 = and i64 %157, 2
  %173 = icmp eq i64 %172, 0
  br i1 %173, label %182, label %174
174:
  %175 = shl nsw i64 %171, 3
  %176 = add nsw i64 %175, %48
  %177 = add nsw i64 %175, %156
  %178 = inttoptr i64 %176 to ptr
  %179 = load <2 x i64>, ptr %178, align 8
  %180 = inttoptr i64 %177 to ptr
  store <2 x i64> %179, ptr %180, align 8
  %181 = or disjoint i64 %171, 2
  br label %182
182:
  %183 = phi i64 [ %181, %174 ], [ %171, %170 ]
  %184 = and i64 %157, 1
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %193, label %186
186:
  %187 = shl i64 %183, 3
  %188 = add i64 %187, %48
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = add i64 %187, %156
  %192 = inttoptr i64 %191 to ptr
  store i64 %190, ptr %192, align 8
  br label %193
193:
  %194 = load i64, ptr %38, align 8
  %195 = load i64, ptr %40, align 8
  %196 = load i64, ptr %42, align 8
  %197 = inttoptr i64 %194 to ptr
  %198 = tail call i64 %197(i64 %156, i64 %195, i64 %196)
  %199 = load i64, ptr %40, align 8
  %200 = load i64, ptr %18, align 8
  %201 = icmp slt i64 %200, 4
  br i1 %201, label %213, label %202
202:
  %203 = phi i64 [ %211, %202 ], [ 4, %193 ]
  %204 = phi i64 [ %203, %202 ], [ 0, %193 ]
  %205 = shl nsw i64 %204, 3
  %206 = add nsw i64 %205, %199
  %207 = add nsw i64 %205, %156
  %208 = inttoptr i64 %206 to ptr
  %209 = load <4 x i64>, ptr %208, align 8
  %210 = inttoptr i64 %207 to ptr
  store <4 x i64> %209, ptr %210, align 8
  %211 = add nuw nsw i64 %203, 4
  %212 = icmp sgt i64 %211, %200
  br i1 %212, label %213, label %202
213:
  %214 = phi i64 [ 0, %193 ], [ %203, %202 ]
  %215 = and i64 %200, 2
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %225, label %217
217:
  %218 = shl nsw i64 %214, 3
  %219 = add nsw i64 %218, %199
  %220 = add nsw i64 %218, %156
  %221 = inttoptr i64 %219 to ptr
  %222 = load <2 x i64>, ptr %221, align 8
  %223 = inttoptr i64 %220 to ptr
  store <2 x i64> %222, ptr %223, align 8
  %224 = or disjoint i64 %214, 2
  br label %225
225:
  %226 = phi i64 [ %224, %217 ], [ %214, %213 ]
  %227 = and i64 %200, 1
  %228 = icmp eq i64 %227, 0
  br i1 %228, label %236, label %229
229:
  %230 = shl i64 %226, 3
  %231 = add i64 %230, %199
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = add i64 %230, %156
  %235 = inttoptr i64 %234 to ptr
  store i64 %233, ptr %235, align 8
  br label %236
236:
  %237 = load i64, ptr %18, align 8
  %238 = icmp sgt i64 %237, 3
  br i1 %238, label %239, label %310
239:
  %240 = tail call i64 @llvm.usub.sat.i64(i64 %237, i64 12)
  %241 = icmp samesign ult i64 %237, 13
  br i1 %241, label %275, label %242
242:
  %243 = phi i64 [ %273, %242 ], [ 0, %239 ]
  %244 = phi i64 [ %272, %242 ], [ 0, %239 ]
  %245 = shl nsw i64 %243, 3
  %246 = add nsw i64 %245, %156
  %247 = add nsw i64 %245, %84
  %248 = inttoptr i64 %246 to ptr
  %249 = load <4 x i64>, ptr %248, align 8
  %250 = add i64 %246, 32
  %251 = inttoptr i64 %250 to ptr
  %252 = load <4 x i64>, ptr %251, align 8
  %253 = add i64 %246, 64
  %254 = inttoptr i64 %253 to ptr
  %255 = load <4 x i64>, ptr %254, align 8
  %256 = inttoptr i64 %247 to ptr
  %257 = load <4 x i64>, ptr %256, align 8
  %258 = add i64 %247, 32
  %259 = inttoptr i64 %258 to ptr
  %260 = load <4 x i64>, ptr %259, align 8
  %261 = add i64 %247, 64
  %262 = inttoptr i64 %261 to ptr
  %263 = load <4 x i64>, ptr %262, align 8
  %264 = icmp ne <4 x i64> %249, %257
  %265 = icmp ne <4 x i64> %252, %260
  %266 = or <4 x i1> %264, %265
  %267 = icmp ne <4 x i64> %255, %263
  %268 = or <4 x i1> %266, %267
  %269 = bitcast <4 x i1> %268 to i4
  %270 = icmp ne i4 %269, 0
  %271 = zext i1 %270 to i64
  %272 = or i64 %244, %271
  %273 = add nuw nsw i64 %243, 12
  %274 = icmp slt i64 %273, %240
  br i1 %274, label %242, label %275
275:
  %276 = phi i64 [ 0, %239 ], [ %272, %242 ]
  %277 = shl nsw i64 %240, 3
  %278 = add nsw i64 %277, %156
  %279 = add nsw i64 %277, %84
  %280 = sub nsw i64 %237, %240
  %281 = add nsw i64 %280, -4
  %282 = inttoptr i64 %278 to ptr
  %283 = load <4 x i64>, ptr %282, align 8
  %284 = shl i64 %281, 2
  %285 = and i64 %284, -8
  %286 = add i64 %285, %278
  %287 = inttoptr i64 %286 to ptr
  %288 = load <4 x i64>, ptr %287, align 8
  %289 = shl i64 %281, 3
  %290 = add i64 %289, %278
  %291 = inttoptr i64 %290 to ptr
  %292 = load <4 x i64>, ptr %291, align 8
  %293 = inttoptr i64 %279 to ptr
  %294 = load <4 x i64>, ptr %293, align 8
  %295 = add i64 %285, %279
  %296 = inttoptr i64 %295 to ptr
  %297 = load <4 x i64>, ptr %296, align 8
  %298 = add i64 %289, %279
  %299 = inttoptr i64 %298 to ptr
  %300 = load <4 x i64>, ptr %299, align 8
  %301 = icmp ne <4 x i64> %283, %294
  %302 = icmp ne <4 x i64> %288, %297
  %303 = or <4 x i1> %301, %302
  %304 = icmp ne <4 x i64> %292, %300
  %305 = or <4 x i1> %303, %304
  %306 = bitcast <4 x i1> %305 to i4
  %307 = icmp ne i4 %306, 0
  %308 = zext i1 %307 to i64
  %309 = or i64 %276, %308
  br label %336
310:
  %311 = and i64 %237, 2
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %321, label %313
313:
  %314 = inttoptr i64 %156 to ptr
  %315 = load <2 x i64>, ptr %314, align 8
  %316 = inttoptr i64 %84 to ptr
  %317 = load <2 x i64>, ptr %316, align 8
  %318 = icmp ne <2 x i64> %315, %317
  %319 = bitcast <2 x i1> %318 to i2
  %320 = zext i2 %319 to i64
  br label %321
321:
  %322 = phi i64 [ %320, %313 ], [ 0, %310 ]
  %323 = phi i64 [ 16, %313 ], [ 0, %310 ]
  %324 = and i64 %237, 1
  %325 = icmp eq i64 %324, 0
  br i1 %325, label %336, label %326
326:
  %327 = add i64 %323, %156
  %328 = inttoptr i64 %327 to ptr
  %329 = load i64, ptr %328, align 8
  %330 = add i64 %323, %84
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = icmp ne i64 %329, %332
  %334 = zext i1 %333 to i64
  %335 = or i64 %322, %334
  br label %336
336:
  %337 = phi i64 [ %309, %275 ], [ %335, %326 ], [ %322, %321 ]
  %338 = icmp eq i64 %337, 0
  br i1 %338, label %344, label %339
339:
  store i64 0, ptr %17, align 8
  call fastcc void @check_step_0(ptr %17, i64 %1, i64 %5, i64 %48)
  %340 = load i64, ptr %17, align 8
  %341 = icmp slt i64 %340, 0
  br i1 %341, label %79, label %342
342:
  %343 = add nuw nsw i64 %340, %348
  br label %344
344:
  %345 = phi i64 [ %343, %342 ], [ %348, %347 ], [ %348, %336 ]
  %346 = icmp eq i64 %350, %21
  br i1 %346, label %79, label %347
347:
  %348 = phi i64 [ %8, %23 ], [ %345, %344 ]
  %349 = phi i64 [ 0, %23 ], [ %350, %344 ]
  %350 = add nuw nsw i64 %349, 1
  %351 = load i64, ptr %18, align 8
  %352 = load i64, ptr %26, align 8
  %353 = shl nsw i64 %351, 1
  %354 = or disjoint i64 %353, 1
  %355 = mul nsw i64 %354, %349
  %356 = add nsw i64 %355, %352
  %357 = add i64 %351, %356
  %358 = shl i64 %357, 3
  %359 = add i64 %358, %27
  %360 = add i64 %359, %28
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = icmp eq i64 %362, 3
  %364 = xor i1 %29, %363
  br i1 %364, label %344, label %45
}
define i64 @expand(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca ptr, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = add i64 %4, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  store i64 0, ptr %13, align 8
  call fastcc void @check_step_0(ptr %13, i64 %16, i64 %0, i64 %0)
  %17 = load i64, ptr %13, align 8
  %18 = icmp slt i64 %17, 0
  br i1 %18, label %19, label %22
19:
  %20 = add i64 %16, 16
  %21 = inttoptr i64 %20 to ptr
  br label %518
22:
  %23 = add i64 %16, 248
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = add i64 %16, 8
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp slt i64 %28, 1
  br i1 %29, label %432, label %30
30:
  %31 = phi i64 [ %32, %30 ], [ 0, %22 ]
  %32 = add nuw nsw i64 %31, 1
  %33 = shl i64 %31, 3
  %34 = add i64 %33, %25
  %35 = inttoptr i64 %34 to ptr
  store i64 0, ptr %35, align 8
  %36 = icmp eq i64 %28, %32
  br i1 %36, label %432, label %30
37:
  %38 = add i64 %16, 40
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = tail call i64 @llvm.smax.i64(i64 %40, i64 0)
  %42 = add i64 %16, 48
  %43 = inttoptr i64 %42 to ptr
  %44 = add i64 %16, 232
  %45 = inttoptr i64 %44 to ptr
  %46 = inttoptr i64 %16 to ptr
  %47 = add i64 %16, 96
  %48 = inttoptr i64 %47 to ptr
  br label %49
49:
  %50 = phi i64 [ 0, %37 ], [ %99, %159 ]
  %51 = phi i1 [ true, %37 ], [ %164, %159 ]
  %52 = phi i64 [ %475, %37 ], [ %165, %159 ]
  %53 = icmp eq i64 %50, %41
  br i1 %53, label %54, label %98
54:
  br i1 %51, label %55, label %167
55:
  %56 = load i64, ptr %39, align 8
  %57 = icmp slt i64 %56, 1
  br i1 %57, label %96, label %58
58:
  %59 = add i64 %16, 128
  %60 = inttoptr i64 %59 to ptr
  br label %79
61:
  %62 = add i64 %94, 24
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = icmp sgt i64 %64, 0
  br i1 %65, label %66, label %75
66:
  %67 = load i64, ptr %60, align 8
  %68 = icmp slt i64 %81, %67
  br i1 %68, label %69, label %75
69:
  store i64 0, ptr %10, align 8
  call fastcc void @add_results_12(ptr %10, i64 %16, i64 %86, i64 %94, i64 1, i64 %0, i64 %1, i64 %2, i64 %80)
  %70 = load i64, ptr %10, align 8
  %71 = add nsw i64 %81, 1
  br label %75
72:
  %73 = icmp eq i64 %77, 0
  %74 = select i1 %73, i64 -1, i64 %76
  br label %96
75:
  %76 = phi i64 [ %70, %69 ], [ %80, %61 ], [ %80, %79 ], [ %80, %66 ]
  %77 = phi i64 [ %71, %69 ], [ %81, %61 ], [ %81, %79 ], [ %81, %66 ]
  %78 = icmp eq i64 %83, %56
  br i1 %78, label %72, label %79
79:
  %80 = phi i64 [ %52, %58 ], [ %76, %75 ]
  %81 = phi i64 [ 0, %58 ], [ %77, %75 ]
  %82 = phi i64 [ 0, %58 ], [ %83, %75 ]
  %83 = add nuw nsw i64 %82, 1
  %84 = load i64, ptr %43, align 8
  %85 = mul nuw nsw i64 %82, 24
  %86 = add nsw i64 %84, %85
  %87 = load i64, ptr %45, align 8
  %88 = load i64, ptr %46, align 8
  %89 = shl i64 %82, 3
  %90 = mul i64 %89, %88
  %91 = add nsw i64 %90, %87
  %92 = inttoptr i64 %86 to ptr
  %93 = load i64, ptr %92, align 8
  store i64 0, ptr %9, align 8
  call fastcc void @find_entry_3(ptr %9, i64 %16, i64 %91, i64 %93)
  %94 = load i64, ptr %9, align 8
  %95 = icmp sgt i64 %80, -1
  br i1 %95, label %61, label %75
96:
  %97 = phi i64 [ -1, %55 ], [ %74, %72 ]
  br label %167
98:
  %99 = add nuw i64 %50, 1
  %100 = load i64, ptr %43, align 8
  %101 = mul nsw i64 %50, 24
  %102 = add nsw i64 %100, %101
  %103 = load i64, ptr %45, align 8
  %104 = load i64, ptr %46, align 8
  %105 = shl i64 %50, 3
  %106 = mul i64 %105, %104
  %107 = add nsw i64 %106, %103
  %108 = add i64 %102, 8
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp slt i64 %104, 1
  br i1 %111, label %112, label %116
112:
  %113 = load i64, ptr %48, align 8
  %114 = icmp eq i64 %113, 2
  br i1 %114, label %130, label %115
115:
  call fastcc void @select_inbox_11(ptr %8, i64 %16, i64 %102, i64 %0, i64 %107, i64 1)
  br label %130
116:
  %117 = phi i64 [ %118, %116 ], [ 0, %98 ]
  %118 = add nuw nsw i64 %117, 1
  %119 = shl i64 %117, 3
  %120 = add i64 %119, %0
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = add i64 %119, %110
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = and i64 %125, %122
  %127 = add i64 %119, %107
  %128 = inttoptr i64 %127 to ptr
  store i64 %126, ptr %128, align 8
  %129 = icmp eq i64 %104, %118
  br i1 %129, label %112, label %116
130:
  %131 = inttoptr i64 %102 to ptr
  %132 = load i64, ptr %131, align 8
  store i64 0, ptr %11, align 8
  call fastcc void @find_entry_3(ptr %11, i64 %16, i64 %107, i64 %132)
  %133 = load i64, ptr %11, align 8
  %134 = add i64 %133, 16
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = icmp slt i64 %136, 0
  br i1 %137, label %167, label %138
138:
  %139 = load i64, ptr %24, align 8
  %140 = load i64, ptr %27, align 8
  %141 = icmp slt i64 %140, 1
  br i1 %141, label %159, label %142
142:
  %143 = load i64, ptr %46, align 8
  %144 = shl i64 %143, 3
  %145 = add i64 %133, 32
  %146 = add i64 %145, %144
  br label %147
147:
  %148 = phi i64 [ %149, %147 ], [ 0, %142 ]
  %149 = add nuw nsw i64 %148, 1
  %150 = shl i64 %148, 3
  %151 = add i64 %150, %139
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = add i64 %146, %150
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = add nsw i64 %156, %153
  store i64 %157, ptr %152, align 8
  %158 = icmp eq i64 %140, %149
  br i1 %158, label %159, label %147
159:
  %160 = add i64 %133, 24
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = icmp sgt i64 %162, -1
  %164 = and i1 %51, %163
  store i64 0, ptr %12, align 8
  call fastcc void @add_results_12(ptr %12, i64 %16, i64 %102, i64 %133, i64 0, i64 %0, i64 %1, i64 %2, i64 %52)
  %165 = load i64, ptr %12, align 8
  %166 = icmp slt i64 %165, 0
  br i1 %166, label %167, label %49
167:
  %168 = phi i64 [ %97, %96 ], [ %52, %54 ], [ %136, %130 ], [ %165, %159 ]
  br label %169
169:
  %170 = phi i64 [ %168, %167 ], [ %475, %474 ]
  %171 = icmp slt i64 %170, 0
  %172 = icmp sgt i64 %170, %2
  %173 = select i1 %171, i1 true, i1 %172
  br i1 %173, label %479, label %174
174:
  %175 = add i64 %16, 112
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %179, label %180
179:
  br label %492
180:
  store i64 0, ptr %7, align 8
  %181 = inttoptr i64 %16 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = shl nsw i64 %182, 3
  %184 = mul nsw i64 %183, %170
  %185 = add nsw i64 %184, %1
  %186 = icmp slt i64 %182, 4
  br i1 %186, label %198, label %187
187:
  %188 = phi i64 [ %196, %187 ], [ 4, %180 ]
  %189 = phi i64 [ %188, %187 ], [ 0, %180 ]
  %190 = shl nsw i64 %189, 3
  %191 = add nsw i64 %190, %0
  %192 = add nsw i64 %190, %185
  %193 = inttoptr i64 %191 to ptr
  %194 = load <4 x i64>, ptr %193, align 8
  %195 = inttoptr i64 %192 to ptr
  store <4 x i64> %194, ptr %195, align 8
  %196 = add nuw nsw i64 %188, 4
  %197 = icmp sgt i64 %196, %182
  br i1 %197, label %198, label %187
198:
  %199 = phi i64 [ 0, %180 ], [ %188, %187 ]
  %200 = and i64 %182, 2
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %210, label %202
202:
  %203 = shl nsw i64 %199, 3
  %204 = add nsw i64 %203, %0
  %205 = add nsw i64 %203, %185
  %206 = inttoptr i64 %204 to ptr
  %207 = load <2 x i64>, ptr %206, align 8
  %208 = inttoptr i64 %205 to ptr
  store <2 x i64> %207, ptr %208, align 8
  %209 = or disjoint i64 %199, 2
  br label %210
210:
  %211 = phi i64 [ %209, %202 ], [ %199, %198 ]
  %212 = and i64 %182, 1
  %213 = icmp eq i64 %212, 0
  br i1 %213, label %221, label %214
214:
  %215 = shl i64 %211, 3
  %216 = add i64 %215, %0
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  %219 = add i64 %215, %185
  %220 = inttoptr i64 %219 to ptr
  store i64 %218, ptr %220, align 8
  br label %221
221:
  store i64 0, ptr %6, align 8
  call fastcc void @saturate_1(ptr %6, i64 %16, i64 %185, i64 0)
  %222 = load i64, ptr %6, align 8
  %223 = icmp sgt i64 %182, 3
  br i1 %223, label %224, label %295
224:
  %225 = tail call i64 @llvm.usub.sat.i64(i64 %182, i64 12)
  %226 = icmp samesign ult i64 %182, 13
  br i1 %226, label %260, label %227
227:
  %228 = phi i64 [ %258, %227 ], [ 0, %224 ]
  %229 = phi i64 [ %257, %227 ], [ 0, %224 ]
  %230 = shl nsw i64 %228, 3
  %231 = add nsw i64 %230, %0
  %232 = add nsw i64 %230, %185
  %233 = inttoptr i64 %231 to ptr
  %234 = load <4 x i64>, ptr %233, align 8
  %235 = add i64 %231, 32
  %236 = inttoptr i64 %235 to ptr
  %237 = load <4 x i64>, ptr %236, align 8
  %238 = add i64 %231, 64
  %239 = inttoptr i64 %238 to ptr
  %240 = load <4 x i64>, ptr %239, align 8
  %241 = inttoptr i64 %232 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = add i64 %232, 32
  %244 = inttoptr i64 %243 to ptr
  %245 = load <4 x i64>, ptr %244, align 8
  %246 = add i64 %232, 64
  %247 = inttoptr i64 %246 to ptr
  %248 = load <4 x i64>, ptr %247, align 8
  %249 = icmp ne <4 x i64> %234, %242
  %250 = icmp ne <4 x i64> %237, %245
  %251 = or <4 x i1> %249, %250
  %252 = icmp ne <4 x i64> %240, %248
  %253 = or <4 x i1> %251, %252
  %254 = bitcast <4 x i1> %253 to i4
  %255 = icmp ne i4 %254, 0
  %256 = zext i1 %255 to i64
  %257 = or i64 %229, %256
  %258 = add nuw nsw i64 %228, 12
  %259 = icmp slt i64 %258, %225
  br i1 %259, label %227, label %260
260:
  %261 = phi i64 [ 0, %224 ], [ %257, %227 ]
  %262 = shl nsw i64 %225, 3
  %263 = add nsw i64 %262, %0
  %264 = add nsw i64 %185, %262
  %265 = sub nsw i64 %182, %225
  %266 = add nsw i64 %265, -4
  %267 = inttoptr i64 %263 to ptr
  %268 = load <4 x i64>, ptr %267, align 8
  %269 = shl i64 %266, 2
  %270 = and i64 %269, -8
  %271 = add i64 %270, %263
  %272 = inttoptr i64 %271 to ptr
  %273 = load <4 x i64>, ptr %272, align 8
  %274 = shl i64 %266, 3
  %275 = add i64 %274, %263
  %276 = inttoptr i64 %275 to ptr
  %277 = load <4 x i64>, ptr %276, align 8
  %278 = inttoptr i64 %264 to ptr
  %279 = load <4 x i64>, ptr %278, align 8
  %280 = add i64 %270, %264
  %281 = inttoptr i64 %280 to ptr
  %282 = load <4 x i64>, ptr %281, align 8
  %283 = add i64 %274, %264
  %284 = inttoptr i64 %283 to ptr
  %285 = load <4 x i64>, ptr %284, align 8
  %286 = icmp ne <4 x i64> %268, %279
  %287 = icmp ne <4 x i64> %273, %282
  %288 = or <4 x i1> %286, %287
  %289 = icmp ne <4 x i64> %277, %285
  %290 = or <4 x i1> %288, %289
  %291 = bitcast <4 x i1> %290 to i4
  %292 = icmp ne i4 %291, 0
  %293 = zext i1 %292 to i64
  %294 = or i64 %261, %293
  br label %317
295:
  br i1 %201, label %304, label %296
296:
  %297 = inttoptr i64 %0 to ptr
  %298 = load <2 x i64>, ptr %297, align 8
  %299 = inttoptr i64 %185 to ptr
  %300 = load <2 x i64>, ptr %299, align 8
  %301 = icmp ne <2 x i64> %298, %300
  %302 = bitcast <2 x i1> %301 to i2
  %303 = zext i2 %302 to i64
  br label %304
304:
  %305 = phi i64 [ %303, %296 ], [ 0, %295 ]
  %306 = phi i64 [ 16, %296 ], [ 0, %295 ]
  br i1 %213, label %317, label %307
307:
  %308 = add i64 %306, %0
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = add i64 %306, %185
  %312 = inttoptr i64 %311 to ptr
  %313 = load i64, ptr %312, align 8
  %314 = icmp ne i64 %310, %313
  %315 = zext i1 %314 to i64
  %316 = or i64 %305, %315
  br label %317
317:
  %318 = phi i64 [ %294, %260 ], [ %316, %307 ], [ %305, %304 ]
  %319 = icmp eq i64 %318, 0
  %320 = sext i1 %319 to i64
  %321 = zext i1 %319 to i64
  %322 = add i64 %16, 120
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = icmp eq i64 %324, 0
  br i1 %325, label %326, label %335
326:
  %327 = icmp eq i64 %170, 0
  br i1 %327, label %374, label %328
328:
  %329 = add i64 %16, 24
  %330 = inttoptr i64 %329 to ptr
  %331 = add i64 %16, 304
  %332 = inttoptr i64 %331 to ptr
  %333 = add i64 %16, 32
  %334 = inttoptr i64 %333 to ptr
  br label %380
335:
  br i1 %186, label %347, label %336
336:
  %337 = phi i64 [ %345, %336 ], [ 4, %335 ]
  %338 = phi i64 [ %337, %336 ], [ 0, %335 ]
  %339 = shl nsw i64 %338, 3
  %340 = add nsw i64 %339, %0
  %341 = add nsw i64 %339, %185
  %342 = inttoptr i64 %340 to ptr
  %343 = load <4 x i64>, ptr %342, align 8
  %344 = inttoptr i64 %341 to ptr
  store <4 x i64> %343, ptr %344, align 8
  %345 = add nuw nsw i64 %337, 4
  %346 = icmp sgt i64 %345, %182
  br i1 %346, label %347, label %336
347:
  %348 = phi i64 [ 0, %335 ], [ %337, %336 ]
  br i1 %201, label %357, label %349
349:
  %350 = shl nsw i64 %348, 3
  %351 = add nsw i64 %350, %0
  %352 = add nsw i64 %350, %185
  %353 = inttoptr i64 %351 to ptr
  %354 = load <2 x i64>, ptr %353, align 8
  %355 = inttoptr i64 %352 to ptr
  store <2 x i64> %354, ptr %355, align 8
  %356 = or disjoint i64 %348, 2
  br label %357
357:
  %358 = phi i64 [ %356, %349 ], [ %348, %347 ]
  br i1 %213, label %366, label %359
359:
  %360 = shl i64 %358, 3
  %361 = add i64 %360, %0
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = add i64 %360, %185
  %365 = inttoptr i64 %364 to ptr
  store i64 %363, ptr %365, align 8
  br label %366
366:
  %367 = add nuw nsw i64 %170, 1
  %368 = add nsw i64 %367, %320
  br label %430
369:
  store i64 0, ptr %7, align 8
  call fastcc void @saturate_1(ptr %7, i64 %16, i64 %385, i64 %321)
  %370 = load i64, ptr %7, align 8
  br label %371
371:
  %372 = phi i64 [ %381, %428 ], [ %370, %369 ]
  %373 = icmp eq i64 %383, %170
  br i1 %373, label %374, label %380
374:
  %375 = phi i64 [ %222, %326 ], [ %372, %371 ]
  %376 = icmp eq i64 %375, 0
  %377 = add nuw nsw i64 %170, 1
  %378 = add nsw i64 %377, %320
  %379 = select i1 %376, i64 %378, i64 %375
  br label %430
380:
  %381 = phi i64 [ %222, %328 ], [ %372, %371 ]
  %382 = phi i64 [ 0, %328 ], [ %383, %371 ]
  %383 = add nuw nsw i64 %382, 1
  %384 = mul nsw i64 %382, %183
  %385 = add nsw i64 %384, %1
  %386 = load i64, ptr %330, align 8
  %387 = load i64, ptr %332, align 8
  %388 = load i64, ptr %334, align 8
  %389 = inttoptr i64 %386 to ptr
  %390 = tail call i64 %389(i64 %385, i64 %387, i64 %388)
  %391 = load i64, ptr %332, align 8
  %392 = load i64, ptr %181, align 8
  %393 = icmp slt i64 %392, 4
  br i1 %393, label %405, label %394
394:
  %395 = phi i64 [ %403, %394 ], [ 4, %380 ]
  %396 = phi i64 [ %395, %394 ], [ 0, %380 ]
  %397 = shl nsw i64 %396, 3
  %398 = add nsw i64 %397, %391
  %399 = add nsw i64 %397, %385
  %400 = inttoptr i64 %398 to ptr
  %401 = load <4 x i64>, ptr %400, align 8
  %402 = inttoptr i64 %399 to ptr
  store <4 x i64> %401, ptr %402, align 8
  %403 = add nuw nsw i64 %395, 4
  %404 = icmp sgt i64 %403, %392
  br i1 %404, label %405, label %394
405:
  %406 = phi i64 [ 0, %380 ], [ %395, %394 ]
  %407 = and i64 %392, 2
  %408 = icmp eq i64 %407, 0
  br i1 %408, label %417, label %409
409:
  %410 = shl nsw i64 %406, 3
  %411 = add nsw i64 %410, %391
  %412 = add nsw i64 %410, %385
  %413 = inttoptr i64 %411 to ptr
  %414 = load <2 x i64>, ptr %413, align 8
  %415 = inttoptr i64 %412 to ptr
  store <2 x i64> %414, ptr %415, align 8
  %416 = or disjoint i64 %406, 2
  br label %417
417:
  %418 = phi i64 [ %416, %409 ], [ %406, %405 ]
  %419 = and i64 %392, 1
  %420 = icmp eq i64 %419, 0
  br i1 %420, label %428, label %421
421:
  %422 = shl i64 %418, 3
  %423 = add i64 %422, %391
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  %426 = add i64 %422, %385
  %427 = inttoptr i64 %426 to ptr
  store i64 %425, ptr %427, align 8
  br label %428
428:
  %429 = icmp eq i64 %381, 0
  br i1 %429, label %369, label %371
430:
  %431 = phi i64 [ %379, %374 ], [ %368, %366 ]
  br label %479
432:
  %433 = add i64 %16, 184
  %434 = inttoptr i64 %433 to ptr
  store i64 0, ptr %434, align 8
  %435 = add i64 %16, 16
  %436 = inttoptr i64 %435 to ptr
  %437 = load i64, ptr %436, align 8
  %438 = add i64 %437, 16
  %439 = inttoptr i64 %438 to ptr
  %440 = load i64, ptr %439, align 8
  %441 = icmp eq i64 %440, 0
  br i1 %441, label %474, label %442
442:
  %443 = load i64, ptr %24, align 8
  %444 = add i64 %16, 264
  %445 = inttoptr i64 %444 to ptr
  %446 = load i64, ptr %445, align 8
  br label %447
447:
  %448 = phi i64 [ 0, %442 ], [ %449, %447 ]
  %449 = add nuw nsw i64 %448, 1
  %450 = shl i64 %448, 3
  %451 = add i64 %450, %446
  %452 = inttoptr i64 %451 to ptr
  store i64 0, ptr %452, align 8
  %453 = icmp eq i64 %449, 4
  br i1 %453, label %454, label %447
454:
  %455 = load i64, ptr %436, align 8
  %456 = add i64 %455, 16
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = load i64, ptr %445, align 8
  %460 = inttoptr i64 %458 to ptr
  %461 = tail call i64 %460(i64 %0, i64 %1, i64 %2, i64 %443, i64 %459)
  %462 = load i64, ptr %445, align 8
  %463 = inttoptr i64 %462 to ptr
  %464 = load i64, ptr %463, align 8
  store i64 %464, ptr %434, align 8
  %465 = add i64 %462, 8
  %466 = inttoptr i64 %465 to ptr
  %467 = load i64, ptr %466, align 8
  %468 = add i64 %462, 16
  %469 = inttoptr i64 %468 to ptr
  %470 = load i64, ptr %469, align 8
  %471 = or i64 %470, %467
  %472 = icmp eq i64 %471, 0
  %473 = select i1 %472, i64 %461, i64 -1
  br label %474
474:
  %475 = phi i64 [ 0, %432 ], [ %473, %454 ]
  %476 = icmp slt i64 %475, 0
  %477 = icmp sgt i64 %475, %2
  %478 = select i1 %476, i1 true, i1 %477
  br i1 %478, label %169, label %37
479:
  %480 = phi i64 [ %170, %169 ], [ %431, %430 ]
  %481 = icmp eq i64 %480, -1
  br i1 %481, label %518, label %482
482:
  %483 = icmp slt i64 %480, 0
  br i1 %483, label %484, label %492
484:
  %485 = add i64 %16, 136
  %486 = inttoptr i64 %485 to ptr
  %487 = load i64, ptr %486, align 8
  %488 = xor i64 %480, -1
  %489 = add i64 %487, %488
  %490 = add i64 %4, 8
  %491 = inttoptr i64 %490 to ptr
  store i64 %489, ptr %491, align 8
  br label %525
492:
  %493 = phi i64 [ %170, %179 ], [ %480, %482 ]
  %494 = icmp sgt i64 %493, %2
  br i1 %494, label %525, label %495
495:
  %496 = load i64, ptr %24, align 8
  %497 = load i64, ptr %27, align 8
  %498 = icmp slt i64 %497, 1
  br i1 %498, label %511, label %499
499:
  %500 = phi i64 [ %501, %499 ], [ 0, %495 ]
  %501 = add nuw nsw i64 %500, 1
  %502 = shl i64 %500, 3
  %503 = add i64 %502, %3
  %504 = inttoptr i64 %503 to ptr
  %505 = load i64, ptr %504, align 8
  %506 = add i64 %502, %496
  %507 = inttoptr i64 %506 to ptr
  %508 = load i64, ptr %507, align 8
  %509 = add nsw i64 %508, %505
  store i64 %509, ptr %504, align 8
  %510 = icmp eq i64 %497, %501
  br i1 %510, label %511, label %499
511:
  %512 = inttoptr i64 %4 to ptr
  %513 = load i64, ptr %512, align 8
  %514 = load i64, ptr %434, align 8
  %515 = add nsw i64 %514, %513
  store i64 %515, ptr %512, align 8
  %516 = add i64 %4, 24
  %517 = inttoptr i64 %516 to ptr
  store i64 1, ptr %517, align 8
  br label %525
518:
  %519 = phi ptr [ %21, %19 ], [ %436, %479 ]
  %520 = load i64, ptr %519, align 8
  %521 = inttoptr i64 %520 to ptr
  %522 = load i64, ptr %521, align 8
  %523 = inttoptr i64 %522 to ptr
  %524 = tail call i64 %523(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  br label %525
525:
  %526 = phi i64 [ %524, %518 ], [ 0, %484 ], [ %493, %511 ], [ %493, %492 ]
  ret i64 %526
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
