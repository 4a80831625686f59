; made from 663a8ae3b5b4df093fcc9ebea00bbf61e8272ce108cf854867283128e370b42d
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %20 = icmp sgt i64 %16, 3
  br i1 %20, label %21, label %32
21:
  %22 = phi i64 [ %29, %21 ], [ 0, %14 ]
  %23 = shl nsw i64 %22, 3
  %24 = add nsw i64 %23, %3
  %25 = add nsw i64 %23, %19
  %26 = inttoptr i64 %24 to ptr
  %27 = load <4 x i64>, ptr %26, align 8
  %28 = inttoptr i64 %25 to ptr
  store <4 x i64> %27, ptr %28, align 8
  %29 = add nuw nsw i64 %22, 4
  %30 = add nuw nsw i64 %22, 8
  %31 = icmp sgt i64 %30, %16
  br i1 %31, label %32, label %21
32:
  %33 = phi i64 [ 0, %14 ], [ %29, %21 ]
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
  %43 = add nsw i64 %33, 2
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
  br i1 %20, label %58, label %69
58:
  %59 = phi i64 [ %66, %58 ], [ 0, %55 ]
  %60 = shl nsw i64 %59, 3
  %61 = add nsw i64 %60, %2
  %62 = add nsw i64 %60, %57
  %63 = inttoptr i64 %61 to ptr
  %64 = load <4 x i64>, ptr %63, align 8
  %65 = inttoptr i64 %62 to ptr
  store <4 x i64> %64, ptr %65, align 8
  %66 = add nuw nsw i64 %59, 4
  %67 = add nuw nsw i64 %59, 8
  %68 = icmp sgt i64 %67, %16
  br i1 %68, label %69, label %58
69:
  %70 = phi i64 [ 0, %55 ], [ %66, %58 ]
  br i1 %35, label %79, label %71
71:
  %72 = shl nsw i64 %70, 3
  %73 = add nsw i64 %72, %2
  %74 = add nsw i64 %72, %57
  %75 = inttoptr i64 %73 to ptr
  %76 = load <2 x i64>, ptr %75, align 8
  %77 = inttoptr i64 %74 to ptr
  store <2 x i64> %76, ptr %77, align 8
  %78 = add nsw i64 %70, 2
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
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %27 = icmp sgt i64 %26, 3
  br i1 %27, label %28, label %39
28:
  %29 = phi i64 [ %36, %28 ], [ 0, %4 ]
  %30 = shl nsw i64 %29, 3
  %31 = add nsw i64 %30, %22
  %32 = add nsw i64 %30, %25
  %33 = inttoptr i64 %31 to ptr
  %34 = load <4 x i64>, ptr %33, align 8
  %35 = inttoptr i64 %32 to ptr
  store <4 x i64> %34, ptr %35, align 8
  %36 = add nuw nsw i64 %29, 4
  %37 = add nuw nsw i64 %29, 8
  %38 = icmp sgt i64 %37, %26
  br i1 %38, label %39, label %28
39:
  %40 = phi i64 [ 0, %4 ], [ %36, %28 ]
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
  %50 = add nsw i64 %40, 2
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
  %64 = icmp sgt i64 %10, 3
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
  %75 = inttoptr i64 %19 to ptr
  %76 = tail call i64 @llvm.usub.sat.i64(i64 %10, i64 12)
  %77 = icmp samesign ult i64 %10, 13
  %78 = shl nsw i64 %76, 3
  %79 = add nsw i64 %19, %78
  %80 = sub nsw i64 %10, %76
  %81 = add nsw i64 %80, -4
  %82 = inttoptr i64 %79 to ptr
  %83 = shl i64 %81, 2
  %84 = and i64 %83, -8
  %85 = add i64 %84, %79
  %86 = inttoptr i64 %85 to ptr
  %87 = shl i64 %81, 3
  %88 = add i64 %87, %79
  %89 = inttoptr i64 %88 to ptr
  %90 = add i64 %1, 8
  %91 = inttoptr i64 %90 to ptr
  %92 = add i64 %74, 32
  %93 = inttoptr i64 %2 to ptr
  %94 = inttoptr i64 %16 to ptr
  %95 = add nsw i64 %78, %2
  %96 = add nsw i64 %78, %16
  %97 = inttoptr i64 %95 to ptr
  %98 = add i64 %84, %95
  %99 = inttoptr i64 %98 to ptr
  %100 = add i64 %87, %95
  %101 = inttoptr i64 %100 to ptr
  %102 = inttoptr i64 %96 to ptr
  %103 = add i64 %84, %96
  %104 = inttoptr i64 %103 to ptr
  %105 = add i64 %87, %96
  %106 = inttoptr i64 %105 to ptr
  %107 = add i64 %1, 24
  %108 = inttoptr i64 %107 to ptr
  %109 = add i64 %1, 304
  %110 = inttoptr i64 %109 to ptr
  %111 = add i64 %1, 32
  %112 = inttoptr i64 %111 to ptr
  br label %113
113:
  %114 = phi i64 [ 32, %62 ], [ %442, %436 ]
  %115 = phi i1 [ %63, %62 ], [ false, %436 ]
  %116 = icmp eq i64 %114, 0
  br i1 %116, label %244, label %441
117:
  br i1 %64, label %118, label %175
118:
  br i1 %77, label %152, label %119
119:
  %120 = phi i64 [ %149, %119 ], [ 0, %118 ]
  %121 = phi i64 [ %150, %119 ], [ 0, %118 ]
  %122 = shl nsw i64 %121, 3
  %123 = add nsw i64 %122, %19
  %124 = add nsw i64 %122, %506
  %125 = inttoptr i64 %123 to ptr
  %126 = load <4 x i64>, ptr %125, align 8
  %127 = add i64 %123, 32
  %128 = inttoptr i64 %127 to ptr
  %129 = load <4 x i64>, ptr %128, align 8
  %130 = add i64 %123, 64
  %131 = inttoptr i64 %130 to ptr
  %132 = load <4 x i64>, ptr %131, align 8
  %133 = inttoptr i64 %124 to ptr
  %134 = load <4 x i64>, ptr %133, align 8
  %135 = add i64 %124, 32
  %136 = inttoptr i64 %135 to ptr
  %137 = load <4 x i64>, ptr %136, align 8
  %138 = add i64 %124, 64
  %139 = inttoptr i64 %138 to ptr
  %140 = load <4 x i64>, ptr %139, align 8
  %141 = icmp ne <4 x i64> %126, %134
  %142 = icmp ne <4 x i64> %129, %137
  %143 = or <4 x i1> %141, %142
  %144 = icmp ne <4 x i64> %132, %140
  %145 = or <4 x i1> %143, %144
  %146 = bitcast <4 x i1> %145 to i4
  %147 = icmp ne i4 %146, 0
  %148 = zext i1 %147 to i64
  %149 = or i64 %120, %148
  %150 = add nuw nsw i64 %121, 12
  %151 = icmp slt i64 %150, %76
  br i1 %151, label %119, label %152
152:
  %153 = phi i64 [ 0, %118 ], [ %149, %119 ]
  %154 = add nsw i64 %506, %78
  %155 = load <4 x i64>, ptr %82, align 8
  %156 = load <4 x i64>, ptr %86, align 8
  %157 = load <4 x i64>, ptr %89, align 8
  %158 = inttoptr i64 %154 to ptr
  %159 = load <4 x i64>, ptr %158, align 8
  %160 = add i64 %154, %84
  %161 = inttoptr i64 %160 to ptr
  %162 = load <4 x i64>, ptr %161, align 8
  %163 = add i64 %154, %87
  %164 = inttoptr i64 %163 to ptr
  %165 = load <4 x i64>, ptr %164, align 8
  %166 = icmp ne <4 x i64> %155, %159
  %167 = icmp ne <4 x i64> %156, %162
  %168 = or <4 x i1> %166, %167
  %169 = icmp ne <4 x i64> %157, %165
  %170 = or <4 x i1> %168, %169
  %171 = bitcast <4 x i1> %170 to i4
  %172 = icmp ne i4 %171, 0
  %173 = zext i1 %172 to i64
  %174 = or i64 %153, %173
  br label %196
175:
  br i1 %66, label %183, label %176
176:
  %177 = load <2 x i64>, ptr %75, align 8
  %178 = inttoptr i64 %506 to ptr
  %179 = load <2 x i64>, ptr %178, align 8
  %180 = icmp ne <2 x i64> %177, %179
  %181 = bitcast <2 x i1> %180 to i2
  %182 = zext i2 %181 to i64
  br label %183
183:
  %184 = phi i64 [ %182, %176 ], [ 0, %175 ]
  %185 = phi i64 [ 16, %176 ], [ 0, %175 ]
  br i1 %68, label %196, label %186
186:
  %187 = add i64 %185, %19
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = add i64 %185, %506
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = icmp ne i64 %189, %192
  %194 = zext i1 %193 to i64
  %195 = or i64 %184, %194
  br label %196
196:
  %197 = phi i64 [ %174, %152 ], [ %195, %186 ], [ %184, %183 ]
  %198 = icmp eq i64 %197, 0
  br i1 %198, label %439, label %199
199:
  br i1 %64, label %200, label %211
200:
  %201 = phi i64 [ %208, %200 ], [ 0, %199 ]
  %202 = shl nsw i64 %201, 3
  %203 = add nsw i64 %202, %19
  %204 = add nsw i64 %202, %506
  %205 = inttoptr i64 %203 to ptr
  %206 = load <4 x i64>, ptr %205, align 8
  %207 = inttoptr i64 %204 to ptr
  store <4 x i64> %206, ptr %207, align 8
  %208 = add nuw nsw i64 %201, 4
  %209 = add nuw nsw i64 %201, 8
  %210 = icmp sgt i64 %209, %10
  br i1 %210, label %211, label %200
211:
  %212 = phi i64 [ 0, %199 ], [ %208, %200 ]
  br i1 %66, label %221, label %213
213:
  %214 = shl nsw i64 %212, 3
  %215 = add nsw i64 %214, %19
  %216 = add nsw i64 %214, %506
  %217 = inttoptr i64 %215 to ptr
  %218 = load <2 x i64>, ptr %217, align 8
  %219 = inttoptr i64 %216 to ptr
  store <2 x i64> %218, ptr %219, align 8
  %220 = add nsw i64 %212, 2
  br label %221
221:
  %222 = phi i64 [ %220, %213 ], [ %212, %211 ]
  br i1 %68, label %230, label %223
223:
  %224 = shl i64 %222, 3
  %225 = add i64 %224, %19
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = add i64 %224, %506
  %229 = inttoptr i64 %228 to ptr
  store i64 %227, ptr %229, align 8
  br label %230
230:
  %231 = load i64, ptr %71, align 8
  %232 = add nsw i64 %231, %477
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = or i64 %234, 4
  store i64 0, ptr %6, align 8
  call fastcc void @3(ptr %6, i64 %1, i64 %19, i64 %235)
  %236 = load i64, ptr %6, align 8
  %237 = add i64 %236, 16
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = icmp sgt i64 %239, 0
  br i1 %240, label %507, label %241
241:
  %242 = phi i64 [ %514, %507 ], [ %239, %230 ]
  %243 = icmp eq i64 %242, 0
  br i1 %243, label %439, label %244
244:
  %245 = phi i64 [ %242, %241 ], [ -2, %113 ], [ 0, %436 ]
  store i64 %245, ptr %0, align 8
  ret void
246:
  br i1 %64, label %247, label %298
247:
  br i1 %77, label %281, label %248
248:
  %249 = phi i64 [ %278, %248 ], [ 0, %247 ]
  %250 = phi i64 [ %279, %248 ], [ 0, %247 ]
  %251 = shl nsw i64 %250, 3
  %252 = add nsw i64 %251, %2
  %253 = add nsw i64 %251, %16
  %254 = inttoptr i64 %252 to ptr
  %255 = load <4 x i64>, ptr %254, align 8
  %256 = add i64 %252, 32
  %257 = inttoptr i64 %256 to ptr
  %258 = load <4 x i64>, ptr %257, align 8
  %259 = add i64 %252, 64
  %260 = inttoptr i64 %259 to ptr
  %261 = load <4 x i64>, ptr %260, align 8
  %262 = inttoptr i64 %253 to ptr
  %263 = load <4 x i64>, ptr %262, align 8
  %264 = add i64 %253, 32
  %265 = inttoptr i64 %264 to ptr
  %266 = load <4 x i64>, ptr %265, align 8
  %267 = add i64 %253, 64
  %268 = inttoptr i64 %267 to ptr
  %269 = load <4 x i64>, ptr %268, align 8
  %270 = icmp ne <4 x i64> %255, %263
  %271 = icmp ne <4 x i64> %258, %266
  %272 = or <4 x i1> %270, %271
  %273 = icmp ne <4 x i64> %261, %269
  %274 = or <4 x i1> %272, %273
  %275 = bitcast <4 x i1> %274 to i4
  %276 = icmp ne i4 %275, 0
  %277 = zext i1 %276 to i64
  %278 = or i64 %249, %277
  %279 = add nuw nsw i64 %250, 12
  %280 = icmp slt i64 %279, %76
  br i1 %280, label %248, label %281
281:
  %282 = phi i64 [ 0, %247 ], [ %278, %248 ]
  %283 = load <4 x i64>, ptr %97, align 8
  %284 = load <4 x i64>, ptr %99, align 8
  %285 = load <4 x i64>, ptr %101, align 8
  %286 = load <4 x i64>, ptr %102, align 8
  %287 = load <4 x i64>, ptr %104, align 8
  %288 = load <4 x i64>, ptr %106, align 8
  %289 = icmp ne <4 x i64> %283, %286
  %290 = icmp ne <4 x i64> %284, %287
  %291 = or <4 x i1> %289, %290
  %292 = icmp ne <4 x i64> %285, %288
  %293 = or <4 x i1> %291, %292
  %294 = bitcast <4 x i1> %293 to i4
  %295 = icmp ne i4 %294, 0
  %296 = zext i1 %295 to i64
  %297 = or i64 %282, %296
  br label %318
298:
  br i1 %66, label %305, label %299
299:
  %300 = load <2 x i64>, ptr %93, align 8
  %301 = load <2 x i64>, ptr %94, align 8
  %302 = icmp ne <2 x i64> %300, %301
  %303 = bitcast <2 x i1> %302 to i2
  %304 = zext i2 %303 to i64
  br label %305
305:
  %306 = phi i64 [ %304, %299 ], [ 0, %298 ]
  %307 = phi i64 [ 16, %299 ], [ 0, %298 ]
  br i1 %68, label %318, label %308
308:
  %309 = add i64 %307, %2
  %310 = inttoptr i64 %309 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = add i64 %307, %16
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = icmp ne i64 %311, %314
  %316 = zext i1 %315 to i64
  %317 = or i64 %306, %316
  br label %318
318:
  %319 = phi i64 [ %297, %281 ], [ %317, %308 ], [ %306, %305 ]
  %320 = icmp eq i64 %319, 0
  br i1 %320, label %364, label %321
321:
  call fastcc void @2(ptr %8, i64 %1, i64 %2)
  %322 = load i64, ptr %108, align 8
  %323 = load i64, ptr %110, align 8
  %324 = load i64, ptr %112, align 8
  %325 = inttoptr i64 %322 to ptr
  %326 = tail call i64 %325(i64 %2, i64 %323, i64 %324)
  %327 = load i64, ptr %110, align 8
  %328 = load i64, ptr %9, align 8
  %329 = icmp sgt i64 %328, 3
  br i1 %329, label %330, label %341
330:
  %331 = phi i64 [ %338, %330 ], [ 0, %321 ]
  %332 = shl nsw i64 %331, 3
  %333 = add nsw i64 %332, %327
  %334 = add nsw i64 %332, %2
  %335 = inttoptr i64 %333 to ptr
  %336 = load <4 x i64>, ptr %335, align 8
  %337 = inttoptr i64 %334 to ptr
  store <4 x i64> %336, ptr %337, align 8
  %338 = add nuw nsw i64 %331, 4
  %339 = add nuw nsw i64 %331, 8
  %340 = icmp sgt i64 %339, %328
  br i1 %340, label %341, label %330
341:
  %342 = phi i64 [ 0, %321 ], [ %338, %330 ]
  %343 = and i64 %328, 2
  %344 = icmp eq i64 %343, 0
  br i1 %344, label %353, label %345
345:
  %346 = shl nsw i64 %342, 3
  %347 = add nsw i64 %346, %327
  %348 = add nsw i64 %346, %2
  %349 = inttoptr i64 %347 to ptr
  %350 = load <2 x i64>, ptr %349, align 8
  %351 = inttoptr i64 %348 to ptr
  store <2 x i64> %350, ptr %351, align 8
  %352 = add nsw i64 %342, 2
  br label %353
353:
  %354 = phi i64 [ %352, %345 ], [ %342, %341 ]
  %355 = and i64 %328, 1
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %364, label %357
357:
  %358 = shl i64 %354, 3
  %359 = add i64 %358, %327
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = add i64 %358, %2
  %363 = inttoptr i64 %362 to ptr
  store i64 %361, ptr %363, align 8
  br label %364
364:
  br i1 %64, label %365, label %416
365:
  br i1 %77, label %399, label %366
366:
  %367 = phi i64 [ %396, %366 ], [ 0, %365 ]
  %368 = phi i64 [ %397, %366 ], [ 0, %365 ]
  %369 = shl nsw i64 %368, 3
  %370 = add nsw i64 %369, %2
  %371 = add nsw i64 %369, %16
  %372 = inttoptr i64 %370 to ptr
  %373 = load <4 x i64>, ptr %372, align 8
  %374 = add i64 %370, 32
  %375 = inttoptr i64 %374 to ptr
  %376 = load <4 x i64>, ptr %375, align 8
  %377 = add i64 %370, 64
  %378 = inttoptr i64 %377 to ptr
  %379 = load <4 x i64>, ptr %378, align 8
  %380 = inttoptr i64 %371 to ptr
  %381 = load <4 x i64>, ptr %380, align 8
  %382 = add i64 %371, 32
  %383 = inttoptr i64 %382 to ptr
  %384 = load <4 x i64>, ptr %383, align 8
  %385 = add i64 %371, 64
  %386 = inttoptr i64 %385 to ptr
  %387 = load <4 x i64>, ptr %386, align 8
  %388 = icmp ne <4 x i64> %373, %381
  %389 = icmp ne <4 x i64> %376, %384
  %390 = or <4 x i1> %388, %389
  %391 = icmp ne <4 x i64> %379, %387
  %392 = or <4 x i1> %390, %391
  %393 = bitcast <4 x i1> %392 to i4
  %394 = icmp ne i4 %393, 0
  %395 = zext i1 %394 to i64
  %396 = or i64 %367, %395
  %397 = add nuw nsw i64 %368, 12
  %398 = icmp slt i64 %397, %76
  br i1 %398, label %366, label %399
399:
  %400 = phi i64 [ 0, %365 ], [ %396, %366 ]
  %401 = load <4 x i64>, ptr %97, align 8
  %402 = load <4 x i64>, ptr %99, align 8
  %403 = load <4 x i64>, ptr %101, align 8
  %404 = load <4 x i64>, ptr %102, align 8
  %405 = load <4 x i64>, ptr %104, align 8
  %406 = load <4 x i64>, ptr %106, align 8
  %407 = icmp ne <4 x i64> %401, %404
  %408 = icmp ne <4 x i64> %402, %405
  %409 = or <4 x i1> %407, %408
  %410 = icmp ne <4 x i64> %403, %406
  %411 = or <4 x i1> %409, %410
  %412 = bitcast <4 x i1> %411 to i4
  %413 = icmp ne i4 %412, 0
  %414 = zext i1 %413 to i64
  %415 = or i64 %400, %414
  br label %436
416:
  br i1 %66, label %423, label %417
417:
  %418 = load <2 x i64>, ptr %93, align 8
  %419 = load <2 x i64>, ptr %94, align 8
  %420 = icmp ne <2 x i64> %418, %419
  %421 = bitcast <2 x i1> %420 to i2
  %422 = zext i2 %421 to i64
  br label %423
423:
  %424 = phi i64 [ %422, %417 ], [ 0, %416 ]
  %425 = phi i64 [ 16, %417 ], [ 0, %416 ]
  br i1 %68, label %436, label %426
426:
  %427 = add i64 %425, %2
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = add i64 %425, %16
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = icmp ne i64 %429, %432
  %434 = zext i1 %433 to i64
  %435 = or i64 %424, %434
  br label %436
436:
  %437 = phi i64 [ %415, %399 ], [ %435, %426 ], [ %424, %423 ]
  %438 = icmp eq i64 %437, 0
  br i1 %438, label %244, label %113
439:
  %440 = icmp eq i64 %13, %476
  br i1 %440, label %246, label %474
441:
  %442 = add nsw i64 %114, -1
  br i1 %64, label %443, label %454
443:
  %444 = phi i64 [ %451, %443 ], [ 0, %441 ]
  %445 = shl nsw i64 %444, 3
  %446 = add nsw i64 %445, %2
  %447 = add nsw i64 %445, %16
  %448 = inttoptr i64 %446 to ptr
  %449 = load <4 x i64>, ptr %448, align 8
  %450 = inttoptr i64 %447 to ptr
  store <4 x i64> %449, ptr %450, align 8
  %451 = add nuw nsw i64 %444, 4
  %452 = add nuw nsw i64 %444, 8
  %453 = icmp sgt i64 %452, %10
  br i1 %453, label %454, label %443
454:
  %455 = phi i64 [ 0, %441 ], [ %451, %443 ]
  br i1 %66, label %464, label %456
456:
  %457 = shl nsw i64 %455, 3
  %458 = add nsw i64 %457, %2
  %459 = add nsw i64 %457, %16
  %460 = inttoptr i64 %458 to ptr
  %461 = load <2 x i64>, ptr %460, align 8
  %462 = inttoptr i64 %459 to ptr
  store <2 x i64> %461, ptr %462, align 8
  %463 = add nsw i64 %455, 2
  br label %464
464:
  %465 = phi i64 [ %463, %456 ], [ %455, %454 ]
  br i1 %68, label %473, label %466
466:
  %467 = shl i64 %465, 3
  %468 = add i64 %467, %2
  %469 = inttoptr i64 %468 to ptr
  %470 = load i64, ptr %469, align 8
  %471 = add i64 %467, %16
  %472 = inttoptr i64 %471 to ptr
  store i64 %470, ptr %472, align 8
  br label %473
473:
  br i1 %69, label %246, label %474
474:
  %475 = phi i64 [ %476, %439 ], [ 0, %473 ]
  %476 = add nuw nsw i64 %475, 1
  %477 = mul nuw nsw i64 %475, 24
  %478 = load i64, ptr %71, align 8
  %479 = add nsw i64 %478, %477
  %480 = add i64 %479, 8
  %481 = inttoptr i64 %480 to ptr
  %482 = load i64, ptr %481, align 8
  %483 = load i64, ptr %9, align 8
  %484 = icmp slt i64 %483, 1
  br i1 %484, label %485, label %489
485:
  %486 = load i64, ptr %73, align 8
  %487 = icmp eq i64 %486, 2
  br i1 %487, label %503, label %488
488:
  call fastcc void @11(ptr %5, i64 %1, i64 %479, i64 %16, i64 %19, i64 1)
  br label %503
489:
  %490 = phi i64 [ %491, %489 ], [ 0, %474 ]
  %491 = add nuw nsw i64 %490, 1
  %492 = shl i64 %490, 3
  %493 = add i64 %492, %16
  %494 = inttoptr i64 %493 to ptr
  %495 = load i64, ptr %494, align 8
  %496 = add i64 %492, %482
  %497 = inttoptr i64 %496 to ptr
  %498 = load i64, ptr %497, align 8
  %499 = and i64 %498, %495
  %500 = add i64 %492, %19
  %501 = inttoptr i64 %500 to ptr
  store i64 %499, ptr %501, align 8
  %502 = icmp eq i64 %483, %491
  br i1 %502, label %485, label %489
503:
  %504 = load i64, ptr %24, align 8
  %505 = mul nsw i64 %475, %74
  %506 = add nsw i64 %504, %505
  br i1 %115, label %199, label %117
507:
  %508 = load i64, ptr %9, align 8
  %509 = load i64, ptr %91, align 8
  %510 = add i64 %509, %508
  %511 = shl i64 %510, 3
  %512 = add i64 %92, %236
  %513 = add i64 %512, %511
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %513, i64 %2)
  %514 = load i64, ptr %7, align 8
  br label %241
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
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
  %40 = icmp sgt i64 %39, 3
  br i1 %40, label %41, label %52
41:
  %42 = phi i64 [ %49, %41 ], [ 0, %37 ]
  %43 = shl nsw i64 %42, 3
  %44 = add nsw i64 %43, %6
  %45 = add nsw i64 %43, %2
  %46 = inttoptr i64 %44 to ptr
  %47 = load <4 x i64>, ptr %46, align 8
  %48 = inttoptr i64 %45 to ptr
  store <4 x i64> %47, ptr %48, align 8
  %49 = add nuw nsw i64 %42, 4
  %50 = add nuw nsw i64 %42, 8
  %51 = icmp sgt i64 %50, %39
  br i1 %51, label %52, label %41
52:
  %53 = phi i64 [ 0, %37 ], [ %49, %41 ]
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
  %63 = add nsw i64 %53, 2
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
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @6(ptr %16, i64 %2, i64 %18)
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
  %54 = phi i64 [ %146, %144 ], [ %30, %32 ]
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
  %63 = phi i64 [ %92, %62 ], [ 0, %61 ]
  %64 = phi i64 [ %93, %62 ], [ 0, %61 ]
  %65 = shl nsw i64 %64, 3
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
  %92 = or i64 %63, %91
  %93 = add nuw nsw i64 %64, 12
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
  %175 = icmp sgt i64 %165, 3
  br i1 %175, label %176, label %187
176:
  %177 = phi i64 [ %184, %176 ], [ 0, %163 ]
  %178 = shl nsw i64 %177, 3
  %179 = add nsw i64 %178, %2
  %180 = add nsw i64 %178, %174
  %181 = inttoptr i64 %179 to ptr
  %182 = load <4 x i64>, ptr %181, align 8
  %183 = inttoptr i64 %180 to ptr
  store <4 x i64> %182, ptr %183, align 8
  %184 = add nuw nsw i64 %177, 4
  %185 = add nuw nsw i64 %177, 8
  %186 = icmp sgt i64 %185, %165
  br i1 %186, label %187, label %176
187:
  %188 = phi i64 [ 0, %163 ], [ %184, %176 ]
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
  %198 = add nsw i64 %188, 2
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
  %227 = icmp eq i64 %349, %346
  br i1 %227, label %228, label %348
228:
  %229 = add nsw i64 %218, %219
  %230 = icmp sgt i64 %217, 3
  br i1 %230, label %231, label %302
231:
  %232 = tail call i64 @llvm.usub.sat.i64(i64 %217, i64 12)
  %233 = icmp samesign ult i64 %217, 13
  br i1 %233, label %267, label %234
234:
  %235 = phi i64 [ %264, %234 ], [ 0, %231 ]
  %236 = phi i64 [ %265, %234 ], [ 0, %231 ]
  %237 = shl nsw i64 %236, 3
  %238 = add nsw i64 %237, %224
  %239 = add nsw i64 %237, %229
  %240 = inttoptr i64 %238 to ptr
  %241 = load <4 x i64>, ptr %240, align 8
  %242 = add i64 %238, 32
  %243 = inttoptr i64 %242 to ptr
  %244 = load <4 x i64>, ptr %243, align 8
  %245 = add i64 %238, 64
  %246 = inttoptr i64 %245 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = inttoptr i64 %239 to ptr
  %249 = load <4 x i64>, ptr %248, align 8
  %250 = add i64 %239, 32
  %251 = inttoptr i64 %250 to ptr
  %252 = load <4 x i64>, ptr %251, align 8
  %253 = add i64 %239, 64
  %254 = inttoptr i64 %253 to ptr
  %255 = load <4 x i64>, ptr %254, align 8
  %256 = icmp ne <4 x i64> %241, %249
  %257 = icmp ne <4 x i64> %244, %252
  %258 = or <4 x i1> %256, %257
  %259 = icmp ne <4 x i64> %247, %255
  %260 = or <4 x i1> %258, %259
  %261 = bitcast <4 x i1> %260 to i4
  %262 = icmp ne i4 %261, 0
  %263 = zext i1 %262 to i64
  %264 = or i64 %235, %263
  %265 = add nuw nsw i64 %236, 12
  %266 = icmp slt i64 %265, %232
  br i1 %266, label %234, label %267
267:
  %268 = phi i64 [ 0, %231 ], [ %264, %234 ]
  %269 = shl nsw i64 %232, 3
  %270 = add nsw i64 %224, %269
  %271 = add nsw i64 %269, %229
  %272 = sub nsw i64 %217, %232
  %273 = add nsw i64 %272, -4
  %274 = inttoptr i64 %270 to ptr
  %275 = load <4 x i64>, ptr %274, align 8
  %276 = shl i64 %273, 2
  %277 = and i64 %276, -8
  %278 = add i64 %270, %277
  %279 = inttoptr i64 %278 to ptr
  %280 = load <4 x i64>, ptr %279, align 8
  %281 = shl i64 %273, 3
  %282 = add i64 %270, %281
  %283 = inttoptr i64 %282 to ptr
  %284 = load <4 x i64>, ptr %283, align 8
  %285 = inttoptr i64 %271 to ptr
  %286 = load <4 x i64>, ptr %285, align 8
  %287 = add i64 %277, %271
  %288 = inttoptr i64 %287 to ptr
  %289 = load <4 x i64>, ptr %288, align 8
  %290 = add i64 %281, %271
  %291 = inttoptr i64 %290 to ptr
  %292 = load <4 x i64>, ptr %291, align 8
  %293 = icmp ne <4 x i64> %275, %286
  %294 = icmp ne <4 x i64> %280, %289
  %295 = or <4 x i1> %293, %294
  %296 = icmp ne <4 x i64> %284, %292
  %297 = or <4 x i1> %295, %296
  %298 = bitcast <4 x i1> %297 to i4
  %299 = icmp ne i4 %298, 0
  %300 = zext i1 %299 to i64
  %301 = or i64 %268, %300
  br label %328
302:
  %303 = and i64 %217, 2
  %304 = icmp eq i64 %303, 0
  br i1 %304, label %313, label %305
305:
  %306 = inttoptr i64 %224 to ptr
  %307 = load <2 x i64>, ptr %306, align 8
  %308 = inttoptr i64 %229 to ptr
  %309 = load <2 x i64>, ptr %308, align 8
  %310 = icmp ne <2 x i64> %307, %309
  %311 = bitcast <2 x i1> %310 to i2
  %312 = zext i2 %311 to i64
  br label %313
313:
  %314 = phi i64 [ %312, %305 ], [ 0, %302 ]
  %315 = phi i64 [ 16, %305 ], [ 0, %302 ]
  %316 = and i64 %217, 1
  %317 = icmp eq i64 %316, 0
  br i1 %317, label %328, label %318
318:
  %319 = add i64 %315, %224
  %320 = inttoptr i64 %319 to ptr
  %321 = load i64, ptr %320, align 8
  %322 = add i64 %315, %229
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = icmp ne i64 %321, %324
  %326 = zext i1 %325 to i64
  %327 = or i64 %314, %326
  br label %328
328:
  %329 = phi i64 [ %301, %267 ], [ %327, %318 ], [ %314, %313 ]
  %330 = icmp eq i64 %329, 0
  br i1 %330, label %331, label %363
331:
  %332 = tail call i64 @llvm.smin.i64(i64 %346, i64 0)
  br label %363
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
  call fastcc void @9(ptr %12, i64 %1, i64 %218, i64 %342, i64 %345)
  %346 = load i64, ptr %12, align 8
  %347 = icmp slt i64 %346, 1
  br i1 %347, label %228, label %348
348:
  %349 = phi i64 [ %350, %226 ], [ 1, %341 ]
  %350 = add nuw i64 %349, 1
  %351 = load i64, ptr %849, align 8
  %352 = load i64, ptr %17, align 8
  %353 = shl i64 %352, 4
  %354 = or disjoint i64 %353, 8
  %355 = mul nsw i64 %354, %349
  %356 = add nsw i64 %355, %351
  store i8 0, ptr %13, align 1
  call fastcc void @10(ptr %13, i64 %1, i64 %356)
  %357 = load i8, ptr %13, align 1
  %358 = icmp eq i8 %357, 0
  br i1 %358, label %226, label %359
359:
  %360 = add nsw i64 %356, %219
  store i64 0, ptr %14, align 8
  call fastcc void @4(ptr %14, i64 %1, i64 %360, i64 %224)
  %361 = load i64, ptr %14, align 8
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %226, label %363
363:
  %364 = phi i64 [ 1, %328 ], [ %332, %331 ], [ %361, %359 ]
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
  br label %460
403:
  %404 = load i64, ptr %171, align 8
  %405 = load i64, ptr %900, align 8
  %406 = load i64, ptr %367, align 8
  store i64 0, ptr %10, align 8
  call fastcc void @9(ptr %10, i64 %1, i64 %742, i64 %404, i64 %406)
  %407 = load i64, ptr %10, align 8
  %408 = icmp slt i64 %407, 1
  br i1 %408, label %456, label %409
409:
  %410 = or i64 %404, 1
  br label %414
411:
  store i64 %410, ptr %426, align 8
  call fastcc void @7(ptr %11, i64 %1, i64 %424, i64 0)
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
  br i1 %457, label %458, label %903
458:
  %459 = icmp sgt i64 %733, 1
  br i1 %459, label %732, label %401
460:
  %461 = phi i64 [ %750, %715 ], [ %393, %401 ]
  %462 = phi i64 [ %749, %715 ], [ %391, %401 ]
  %463 = icmp sgt i64 %462, 0
  br i1 %463, label %748, label %386
464:
  %465 = load i64, ptr %171, align 8
  %466 = shl nsw i64 %752, 1
  %467 = load i64, ptr %900, align 8
  %468 = shl i64 %752, 3
  %469 = add i64 %468, %174
  store i64 0, ptr %7, align 8
  call fastcc void @9(ptr %7, i64 %1, i64 %756, i64 %465, i64 %469)
  %470 = load i64, ptr %7, align 8
  %471 = load i64, ptr %373, align 8
  %472 = add i64 %471, 8
  %473 = inttoptr i64 %472 to ptr
  %474 = load i64, ptr %473, align 8
  %475 = icmp eq i64 %474, 0
  br i1 %475, label %476, label %713
476:
  %477 = icmp eq i64 %470, 0
  br i1 %477, label %483, label %478
478:
  %479 = add i64 %471, 24
  %480 = inttoptr i64 %479 to ptr
  %481 = load i64, ptr %480, align 8
  %482 = icmp eq i64 %481, 2
  br i1 %482, label %483, label %494
483:
  %484 = load i64, ptr %375, align 8
  %485 = icmp eq i64 %484, 0
  br i1 %485, label %494, label %486
486:
  %487 = load i64, ptr %377, align 8
  %488 = shl i64 %461, 3
  %489 = add i64 %487, %488
  %490 = inttoptr i64 %489 to ptr
  store i64 3, ptr %490, align 8
  %491 = load i64, ptr %173, align 8
  %492 = icmp slt i64 %491, 0
  br i1 %492, label %493, label %494
493:
  store i64 %461, ptr %173, align 8
  br label %494
494:
  %495 = icmp slt i64 %470, 1
  br i1 %495, label %630, label %496
496:
  %497 = icmp sgt i64 %752, 1
  %498 = and i64 %752, 1
  %499 = icmp eq i64 %498, 0
  %500 = inttoptr i64 %756 to ptr
  %501 = tail call i64 @llvm.usub.sat.i64(i64 %466, i64 12)
  %502 = icmp samesign ult i64 %466, 13
  %503 = shl nsw i64 %501, 3
  %504 = add nsw i64 %756, %503
  %505 = sub nsw i64 %466, %501
  %506 = add nsw i64 %505, -4
  %507 = inttoptr i64 %504 to ptr
  %508 = shl i64 %506, 2
  %509 = add i64 %508, %504
  %510 = inttoptr i64 %509 to ptr
  %511 = shl i64 %506, 3
  %512 = add i64 %511, %504
  %513 = inttoptr i64 %512 to ptr
  %514 = icmp sgt i64 %461, 0
  %515 = shl i64 %461, 3
  %516 = or i64 %465, 1
  br label %634
517:
  %518 = add i64 %644, %641
  %519 = inttoptr i64 %518 to ptr
  %520 = load i64, ptr %519, align 8
  %521 = and i64 %520, 3
  %522 = icmp eq i64 %521, 0
  br i1 %522, label %523, label %550
523:
  %524 = load i64, ptr %369, align 8
  %525 = icmp eq i64 %524, 0
  br i1 %525, label %550, label %526
526:
  %527 = load i64, ptr %371, align 8
  %528 = icmp slt i64 %640, 1
  br i1 %528, label %549, label %529
529:
  %530 = phi i64 [ %545, %529 ], [ 0, %526 ]
  %531 = phi i64 [ %532, %529 ], [ 0, %526 ]
  %532 = add nuw nsw i64 %531, 1
  %533 = shl i64 %531, 3
  %534 = add i64 %533, %756
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  %537 = add i64 %533, %644
  %538 = inttoptr i64 %537 to ptr
  %539 = load i64, ptr %538, align 8
  %540 = xor i64 %539, %536
  %541 = add i64 %533, %527
  %542 = inttoptr i64 %541 to ptr
  %543 = load i64, ptr %542, align 8
  %544 = and i64 %540, %543
  %545 = or i64 %544, %530
  %546 = icmp eq i64 %640, %532
  br i1 %546, label %547, label %529
547:
  %548 = icmp eq i64 %545, 0
  br i1 %548, label %549, label %550
549:
  call fastcc void @7(ptr %8, i64 %1, i64 %644, i64 0)
  br label %632
550:
  %551 = add i64 %644, %753
  %552 = inttoptr i64 %551 to ptr
  br i1 %514, label %553, label %561
553:
  %554 = load i64, ptr %552, align 8
  %555 = and i64 %554, 2
  %556 = icmp eq i64 %555, 0
  br i1 %556, label %561, label %557
557:
  %558 = load i64, ptr %377, align 8
  %559 = add i64 %558, %515
  %560 = inttoptr i64 %559 to ptr
  store i64 1, ptr %560, align 8
  br label %632
561:
  store i64 %516, ptr %552, align 8
  %562 = load i64, ptr %379, align 8
  %563 = icmp eq i64 %562, 0
  br i1 %563, label %564, label %628
564:
  br i1 %402, label %565, label %571
565:
  %566 = load i64, ptr %381, align 8
  %567 = icmp eq i64 %566, 0
  br i1 %567, label %571, label %568
568:
  store i8 0, ptr %5, align 1
  call fastcc void @10(ptr %5, i64 %1, i64 %644)
  %569 = load i8, ptr %5, align 1
  %570 = icmp eq i8 %569, 0
  br i1 %570, label %571, label %628
571:
  %572 = load i64, ptr %17, align 8
  %573 = load i64, ptr %383, align 8
  %574 = icmp sgt i64 %572, 3
  br i1 %574, label %575, label %586
575:
  %576 = phi i64 [ %583, %575 ], [ 0, %571 ]
  %577 = shl nsw i64 %576, 3
  %578 = add nsw i64 %577, %644
  %579 = add nsw i64 %577, %573
  %580 = inttoptr i64 %578 to ptr
  %581 = load <4 x i64>, ptr %580, align 8
  %582 = inttoptr i64 %579 to ptr
  store <4 x i64> %581, ptr %582, align 8
  %583 = add nuw nsw i64 %576, 4
  %584 = add nuw nsw i64 %576, 8
  %585 = icmp sgt i64 %584, %572
  br i1 %585, label %586, label %575
586:
  %587 = phi i64 [ 0, %571 ], [ %583, %575 ]
  %588 = and i64 %572, 2
  %589 = icmp eq i64 %588, 0
  br i1 %589, label %598, label %590
590:
  %591 = shl nsw i64 %587, 3
  %592 = add nsw i64 %591, %644
  %593 = add nsw i64 %591, %573
  %594 = inttoptr i64 %592 to ptr
  %595 = load <2 x i64>, ptr %594, align 8
  %596 = inttoptr i64 %593 to ptr
  store <2 x i64> %595, ptr %596, align 8
  %597 = add nsw i64 %587, 2
  br label %598
598:
  %599 = phi i64 [ %597, %590 ], [ %587, %586 ]
  %600 = and i64 %572, 1
  %601 = icmp eq i64 %600, 0
  br i1 %601, label %609, label %602
602:
  %603 = shl i64 %599, 3
  %604 = add i64 %603, %644
  %605 = inttoptr i64 %604 to ptr
  %606 = load i64, ptr %605, align 8
  %607 = add i64 %603, %573
  %608 = inttoptr i64 %607 to ptr
  store i64 %606, ptr %608, align 8
  br label %609
609:
  %610 = icmp slt i64 %572, 1
  br i1 %610, label %619, label %611
611:
  %612 = phi i64 [ %613, %611 ], [ 0, %609 ]
  %613 = add nuw nsw i64 %612, 1
  %614 = add nuw i64 %612, %572
  %615 = shl i64 %614, 3
  %616 = add i64 %615, %573
  %617 = inttoptr i64 %616 to ptr
  store i64 0, ptr %617, align 8
  %618 = icmp eq i64 %572, %613
  br i1 %618, label %619, label %611
619:
  %620 = shl i64 %572, 4
  %621 = add i64 %573, %620
  %622 = inttoptr i64 %621 to ptr
  store i64 %465, ptr %622, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @8(ptr %6, i64 %1, i64 %573, i64 -1)
  %623 = load i64, ptr %6, align 8
  %624 = icmp sgt i64 %623, -1
  %625 = icmp slt i64 %623, %392
  %626 = and i1 %624, %625
  %627 = select i1 %626, i64 2, i64 1
  br label %628
628:
  %629 = phi i64 [ %627, %619 ], [ 1, %561 ], [ 0, %568 ]
  call fastcc void @7(ptr %9, i64 %1, i64 %644, i64 %629)
  br label %632
630:
  %631 = tail call i64 @llvm.smin.i64(i64 %470, i64 0)
  br label %713
632:
  %633 = icmp samesign ugt i64 %636, 1
  br i1 %633, label %634, label %630
634:
  %635 = phi i64 [ %467, %496 ], [ %638, %632 ]
  %636 = phi i64 [ %470, %496 ], [ %637, %632 ]
  %637 = add nsw i64 %636, -1
  %638 = add i64 %635, 1
  %639 = load i64, ptr %849, align 8
  %640 = load i64, ptr %17, align 8
  %641 = shl i64 %640, 4
  %642 = or disjoint i64 %641, 8
  %643 = mul nsw i64 %642, %635
  %644 = add nsw i64 %643, %639
  br i1 %497, label %645, label %702
645:
  br i1 %502, label %679, label %646
646:
  %647 = phi i64 [ %676, %646 ], [ 0, %645 ]
  %648 = phi i64 [ %677, %646 ], [ 0, %645 ]
  %649 = shl nsw i64 %648, 3
  %650 = add nsw i64 %649, %756
  %651 = add nsw i64 %649, %644
  %652 = inttoptr i64 %650 to ptr
  %653 = load <4 x i64>, ptr %652, align 8
  %654 = add i64 %650, 32
  %655 = inttoptr i64 %654 to ptr
  %656 = load <4 x i64>, ptr %655, align 8
  %657 = add i64 %650, 64
  %658 = inttoptr i64 %657 to ptr
  %659 = load <4 x i64>, ptr %658, align 8
  %660 = inttoptr i64 %651 to ptr
  %661 = load <4 x i64>, ptr %660, align 8
  %662 = add i64 %651, 32
  %663 = inttoptr i64 %662 to ptr
  %664 = load <4 x i64>, ptr %663, align 8
  %665 = add i64 %651, 64
  %666 = inttoptr i64 %665 to ptr
  %667 = load <4 x i64>, ptr %666, align 8
  %668 = icmp ne <4 x i64> %653, %661
  %669 = icmp ne <4 x i64> %656, %664
  %670 = or <4 x i1> %668, %669
  %671 = icmp ne <4 x i64> %659, %667
  %672 = or <4 x i1> %670, %671
  %673 = bitcast <4 x i1> %672 to i4
  %674 = icmp ne i4 %673, 0
  %675 = zext i1 %674 to i64
  %676 = or i64 %647, %675
  %677 = add nuw nsw i64 %648, 12
  %678 = icmp slt i64 %677, %501
  br i1 %678, label %646, label %679
679:
  %680 = phi i64 [ 0, %645 ], [ %676, %646 ]
  %681 = add nsw i64 %644, %503
  %682 = load <4 x i64>, ptr %507, align 8
  %683 = load <4 x i64>, ptr %510, align 8
  %684 = load <4 x i64>, ptr %513, align 8
  %685 = inttoptr i64 %681 to ptr
  %686 = load <4 x i64>, ptr %685, align 8
  %687 = add i64 %681, %508
  %688 = inttoptr i64 %687 to ptr
  %689 = load <4 x i64>, ptr %688, align 8
  %690 = add i64 %681, %511
  %691 = inttoptr i64 %690 to ptr
  %692 = load <4 x i64>, ptr %691, align 8
  %693 = icmp ne <4 x i64> %682, %686
  %694 = icmp ne <4 x i64> %683, %689
  %695 = or <4 x i1> %693, %694
  %696 = icmp ne <4 x i64> %684, %692
  %697 = or <4 x i1> %695, %696
  %698 = bitcast <4 x i1> %697 to i4
  %699 = icmp ne i4 %698, 0
  %700 = zext i1 %699 to i64
  %701 = or i64 %680, %700
  br label %710
702:
  br i1 %499, label %632, label %703
703:
  %704 = load <2 x i64>, ptr %500, align 8
  %705 = inttoptr i64 %644 to ptr
  %706 = load <2 x i64>, ptr %705, align 8
  %707 = icmp ne <2 x i64> %704, %706
  %708 = bitcast <2 x i1> %707 to i2
  %709 = zext i2 %708 to i64
  br label %710
710:
  %711 = phi i64 [ %701, %679 ], [ %709, %703 ]
  %712 = icmp eq i64 %711, 0
  br i1 %712, label %632, label %517
713:
  %714 = phi i64 [ %631, %630 ], [ -1, %464 ]
  br label %715
715:
  %716 = phi i64 [ %714, %713 ], [ 0, %748 ]
  %717 = icmp eq i64 %716, 0
  br i1 %717, label %460, label %903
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
  %733 = phi i64 [ %735, %458 ], [ %391, %399 ]
  %734 = phi i64 [ %736, %458 ], [ %393, %399 ]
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
  br i1 %747, label %458, label %403
748:
  %749 = add nsw i64 %462, -1
  %750 = add i64 %461, 1
  %751 = load i64, ptr %849, align 8
  %752 = load i64, ptr %17, align 8
  %753 = shl i64 %752, 4
  %754 = or disjoint i64 %753, 8
  %755 = mul nsw i64 %754, %461
  %756 = add nsw i64 %755, %751
  %757 = add i64 %756, %753
  %758 = inttoptr i64 %757 to ptr
  %759 = load i64, ptr %758, align 8
  %760 = and i64 %759, 1
  %761 = icmp eq i64 %760, 0
  br i1 %761, label %464, label %715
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
  %781 = icmp sgt i64 %768, 1
  br i1 %781, label %782, label %793
782:
  %783 = phi i64 [ %790, %782 ], [ 0, %766 ]
  %784 = shl nsw i64 %783, 3
  %785 = add nsw i64 %784, %772
  %786 = add nsw i64 %784, %780
  %787 = inttoptr i64 %785 to ptr
  %788 = load <4 x i64>, ptr %787, align 8
  %789 = inttoptr i64 %786 to ptr
  store <4 x i64> %788, ptr %789, align 8
  %790 = add nuw nsw i64 %783, 4
  %791 = add nuw nsw i64 %783, 7
  %792 = icmp sgt i64 %791, %774
  br i1 %792, label %793, label %782
793:
  %794 = phi i64 [ 0, %766 ], [ %790, %782 ]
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
  %804 = add nsw i64 %794, 2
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
  br i1 %175, label %851, label %862
851:
  %852 = phi i64 [ %859, %851 ], [ 0, %847 ]
  %853 = shl nsw i64 %852, 3
  %854 = add nsw i64 %853, %2
  %855 = add nsw i64 %853, %850
  %856 = inttoptr i64 %854 to ptr
  %857 = load <4 x i64>, ptr %856, align 8
  %858 = inttoptr i64 %855 to ptr
  store <4 x i64> %857, ptr %858, align 8
  %859 = add nuw nsw i64 %852, 4
  %860 = add nuw nsw i64 %852, 8
  %861 = icmp sgt i64 %860, %165
  br i1 %861, label %862, label %851
862:
  %863 = phi i64 [ 0, %847 ], [ %859, %851 ]
  br i1 %190, label %872, label %864
864:
  %865 = shl nsw i64 %863, 3
  %866 = add nsw i64 %865, %2
  %867 = add nsw i64 %865, %850
  %868 = inttoptr i64 %866 to ptr
  %869 = load <2 x i64>, ptr %868, align 8
  %870 = inttoptr i64 %867 to ptr
  store <2 x i64> %869, ptr %870, align 8
  %871 = add nsw i64 %863, 2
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
  call fastcc void @7(ptr %15, i64 %1, i64 %850, i64 0)
  %901 = and i64 %3, 4
  %902 = icmp eq i64 %901, 0
  br i1 %902, label %365, label %216
903:
  %904 = phi i64 [ %364, %363 ], [ %716, %715 ], [ %827, %826 ], [ 0, %762 ], [ -2, %456 ]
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
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %61 = phi i64 [ %134, %133 ], [ %54, %56 ]
  %62 = icmp ne i64 %61, -9223372036854775808
  %63 = mul nsw i64 %61, %57
  br label %64
64:
  %65 = phi i64 [ %57, %60 ], [ %67, %122 ]
  %66 = phi i64 [ %58, %60 ], [ %101, %122 ]
  %67 = add i64 %65, -1
  %68 = icmp sgt i64 %66, 0
  br i1 %68, label %100, label %136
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
  %138 = phi i64 [ %61, %136 ], [ %54, %39 ], [ %53, %133 ], [ %61, %98 ]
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
  call fastcc void @5(ptr %6, i64 %2, i64 %41, i64 %3, i64 %138, i64 %195)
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
  call fastcc void @5(ptr %5, i64 %3, i64 %163, i64 %3, i64 %161, i64 %195)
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
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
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
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 4
  br i1 %4, label %5, label %95
5:
  %6 = tail call i64 @llvm.usub.sat.i64(i64 %2, i64 12)
  %7 = icmp ult i64 %2, 13
  br i1 %7, label %50, label %8
8:
  %9 = phi i64 [ %47, %8 ], [ -7046029254386353131, %5 ]
  %10 = phi i64 [ %48, %8 ], [ 0, %5 ]
  %11 = shl nsw i64 %10, 3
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
  %42 = xor i64 %41, %9
  %43 = zext i64 %42 to i128
  %44 = mul nuw i128 %43, 15485907386658061715
  %45 = lshr i128 %44, 64
  %46 = xor i128 %45, %44
  %47 = trunc i128 %46 to i64
  %48 = add nuw nsw i64 %10, 12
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
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 160
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @8(ptr %5, i64 %1, i64 %2, i64 %8)
  %9 = load i64, ptr %5, align 8
  %10 = icmp eq i64 %9, %8
  br i1 %10, label %11, label %61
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
  %22 = icmp sgt i64 %16, 1
  br i1 %22, label %23, label %34
23:
  %24 = phi i64 [ %31, %23 ], [ 0, %11 ]
  %25 = shl nsw i64 %24, 3
  %26 = add nsw i64 %25, %2
  %27 = add nsw i64 %25, %20
  %28 = inttoptr i64 %26 to ptr
  %29 = load <4 x i64>, ptr %28, align 8
  %30 = inttoptr i64 %27 to ptr
  store <4 x i64> %29, ptr %30, align 8
  %31 = add nuw nsw i64 %24, 4
  %32 = add nuw nsw i64 %24, 7
  %33 = icmp sgt i64 %32, %21
  br i1 %33, label %34, label %23
34:
  %35 = phi i64 [ 0, %11 ], [ %31, %23 ]
  %36 = and i64 %16, 1
  %37 = icmp eq i64 %36, 0
  br i1 %37, label %46, label %38
38:
  %39 = shl nsw i64 %35, 3
  %40 = add nsw i64 %39, %2
  %41 = add nsw i64 %39, %20
  %42 = inttoptr i64 %40 to ptr
  %43 = load <2 x i64>, ptr %42, align 8
  %44 = inttoptr i64 %41 to ptr
  store <2 x i64> %43, ptr %44, align 8
  %45 = add nsw i64 %35, 2
  br label %46
46:
  %47 = phi i64 [ %45, %38 ], [ %35, %34 ]
  %48 = shl i64 %47, 3
  %49 = add i64 %48, %2
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %48, %20
  %53 = inttoptr i64 %52 to ptr
  store i64 %51, ptr %53, align 8
  %54 = add i64 %1, 200
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = shl i64 %8, 3
  %58 = add i64 %56, %57
  %59 = inttoptr i64 %58 to ptr
  store i64 %3, ptr %59, align 8
  %60 = add nsw i64 %8, 1
  store i64 %60, ptr %7, align 8
  br label %61
61:
  store ptr null, ptr %0, align 8
  ret void
}
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 208
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = inttoptr i64 %1 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %10, 1
  %12 = or disjoint i64 %11, 1
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %2, i64 %12)
  %13 = load i64, ptr %5, align 8
  %14 = and i64 %13, 65535
  %15 = shl nuw nsw i64 %14, 3
  %16 = add i64 %15, %8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = ashr i64 %18, 16
  %20 = add i64 %1, 168
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %19, %22
  br i1 %23, label %24, label %147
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
  br label %48
48:
  %49 = phi i64 [ %140, %138 ], [ %14, %24 ]
  %50 = shl nuw nsw i64 %49, 3
  %51 = add i64 %50, %8
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = and i64 %53, 65535
  %55 = mul nsw i64 %54, %29
  %56 = add nsw i64 %55, %27
  br i1 %30, label %57, label %112
57:
  br i1 %35, label %91, label %58
58:
  %59 = phi i64 [ %88, %58 ], [ 0, %57 ]
  %60 = phi i64 [ %89, %58 ], [ 0, %57 ]
  %61 = shl nsw i64 %60, 3
  %62 = add nsw i64 %61, %2
  %63 = add nsw i64 %61, %56
  %64 = inttoptr i64 %62 to ptr
  %65 = load <4 x i64>, ptr %64, align 8
  %66 = add i64 %62, 32
  %67 = inttoptr i64 %66 to ptr
  %68 = load <4 x i64>, ptr %67, align 8
  %69 = add i64 %62, 64
  %70 = inttoptr i64 %69 to ptr
  %71 = load <4 x i64>, ptr %70, align 8
  %72 = inttoptr i64 %63 to ptr
  %73 = load <4 x i64>, ptr %72, align 8
  %74 = add i64 %63, 32
  %75 = inttoptr i64 %74 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = add i64 %63, 64
  %78 = inttoptr i64 %77 to ptr
  %79 = load <4 x i64>, ptr %78, align 8
  %80 = icmp ne <4 x i64> %65, %73
  %81 = icmp ne <4 x i64> %68, %76
  %82 = or <4 x i1> %80, %81
  %83 = icmp ne <4 x i64> %71, %79
  %84 = or <4 x i1> %82, %83
  %85 = bitcast <4 x i1> %84 to i4
  %86 = icmp ne i4 %85, 0
  %87 = zext i1 %86 to i64
  %88 = or i64 %59, %87
  %89 = add nuw nsw i64 %60, 12
  %90 = icmp slt i64 %89, %34
  br i1 %90, label %58, label %91
91:
  %92 = phi i64 [ 0, %57 ], [ %88, %58 ]
  %93 = add nsw i64 %56, %36
  %94 = load <4 x i64>, ptr %40, align 8
  %95 = load <4 x i64>, ptr %44, align 8
  %96 = load <4 x i64>, ptr %47, align 8
  %97 = inttoptr i64 %93 to ptr
  %98 = load <4 x i64>, ptr %97, align 8
  %99 = add i64 %93, %42
  %100 = inttoptr i64 %99 to ptr
  %101 = load <4 x i64>, ptr %100, align 8
  %102 = add i64 %93, %45
  %103 = inttoptr i64 %102 to ptr
  %104 = load <4 x i64>, ptr %103, align 8
  %105 = icmp ne <4 x i64> %94, %98
  %106 = icmp ne <4 x i64> %95, %101
  %107 = or <4 x i1> %105, %106
  %108 = icmp ne <4 x i64> %96, %104
  %109 = or <4 x i1> %107, %108
  %110 = bitcast <4 x i1> %109 to i4
  %111 = icmp ne i4 %110, 0
  br label %130
112:
  br i1 %32, label %120, label %113
113:
  %114 = load <2 x i64>, ptr %33, align 8
  %115 = inttoptr i64 %56 to ptr
  %116 = load <2 x i64>, ptr %115, align 8
  %117 = icmp ne <2 x i64> %114, %116
  %118 = bitcast <2 x i1> %117 to i2
  %119 = zext i2 %118 to i64
  br label %120
120:
  %121 = phi i64 [ %119, %113 ], [ 0, %112 ]
  %122 = phi i64 [ 16, %113 ], [ 0, %112 ]
  %123 = add i64 %122, %2
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = add i64 %122, %56
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = icmp ne i64 %125, %128
  br label %130
130:
  %131 = phi i1 [ %111, %91 ], [ %129, %120 ]
  %132 = phi i64 [ %92, %91 ], [ %121, %120 ]
  %133 = zext i1 %131 to i64
  %134 = or i64 %132, %133
  %135 = icmp eq i64 %134, 0
  br i1 %135, label %136, label %138
136:
  %137 = phi i64 [ %3, %147 ], [ %3, %150 ], [ %54, %130 ]
  store i64 %137, ptr %0, align 8
  ret void
138:
  %139 = add nuw nsw i64 %49, 1
  %140 = and i64 %139, 65535
  %141 = shl nuw nsw i64 %140, 3
  %142 = add i64 %141, %8
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = ashr i64 %144, 16
  %146 = icmp eq i64 %145, %19
  br i1 %146, label %48, label %147
147:
  %148 = phi i64 [ %14, %4 ], [ %140, %138 ]
  %149 = icmp sgt i64 %3, -1
  br i1 %149, label %150, label %136
150:
  %151 = shl i64 %22, 16
  %152 = or i64 %151, %3
  %153 = shl nuw nsw i64 %148, 3
  %154 = add i64 %153, %8
  %155 = inttoptr i64 %154 to ptr
  store i64 %152, ptr %155, align 8
  br label %136
}
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add i64 %1, 296
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = inttoptr i64 %1 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %10, 1
  %12 = icmp sgt i64 %10, 1
  br i1 %12, label %13, label %24
13:
  %14 = phi i64 [ %21, %13 ], [ 0, %5 ]
  %15 = shl nsw i64 %14, 3
  %16 = add nsw i64 %15, %2
  %17 = add nsw i64 %15, %8
  %18 = inttoptr i64 %16 to ptr
  %19 = load <4 x i64>, ptr %18, align 8
  %20 = inttoptr i64 %17 to ptr
  store <4 x i64> %19, ptr %20, align 8
  %21 = add nuw nsw i64 %14, 4
  %22 = add nuw nsw i64 %14, 7
  %23 = icmp sgt i64 %22, %11
  br i1 %23, label %24, label %13
24:
  %25 = phi i64 [ 0, %5 ], [ %21, %13 ]
  %26 = and i64 %10, 1
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %36, label %28
28:
  %29 = shl nsw i64 %25, 3
  %30 = add nsw i64 %29, %2
  %31 = add nsw i64 %29, %8
  %32 = inttoptr i64 %30 to ptr
  %33 = load <2 x i64>, ptr %32, align 8
  %34 = inttoptr i64 %31 to ptr
  store <2 x i64> %33, ptr %34, align 8
  %35 = add nsw i64 %25, 2
  br label %36
36:
  %37 = phi i64 [ %35, %28 ], [ %25, %24 ]
  %38 = shl i64 %37, 3
  %39 = add i64 %38, %2
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %38, %8
  %43 = inttoptr i64 %42 to ptr
  store i64 %41, ptr %43, align 8
  %44 = load i64, ptr %9, align 8
  %45 = shl i64 %44, 4
  %46 = add i64 %45, %8
  %47 = inttoptr i64 %46 to ptr
  store i64 %3, ptr %47, align 8
  %48 = add i64 %1, 160
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %1, 144
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add i64 %1, 192
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = load i64, ptr %9, align 8
  %58 = add i64 %1, 264
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  br label %61
61:
  %62 = phi i64 [ 0, %36 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = shl i64 %62, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  store i64 0, ptr %66, align 8
  %67 = icmp eq i64 %63, 4
  br i1 %67, label %68, label %61
68:
  %69 = shl i64 %57, 4
  %70 = or disjoint i64 %69, 8
  %71 = mul nsw i64 %70, %50
  %72 = add nsw i64 %71, %56
  %73 = sub nsw i64 %53, %50
  %74 = add i64 %1, 16
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = add i64 %76, 8
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = load i64, ptr %59, align 8
  %81 = inttoptr i64 %79 to ptr
  %82 = tail call i64 %81(i64 %8, i64 %72, i64 %73, i64 %4, i64 %80)
  %83 = icmp sgt i64 %82, %73
  %84 = select i1 %83, i64 -2, i64 %82
  store i64 %84, ptr %0, align 8
  ret void
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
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
  %44 = phi i64 [ %73, %43 ], [ 0, %40 ]
  %45 = phi i64 [ %74, %43 ], [ 0, %40 ]
  %46 = shl nsw i64 %45, 3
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
  %73 = or i64 %44, %72
  %74 = add nuw nsw i64 %45, 12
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
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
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
  br i1 %51, label %132, label %52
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
  br i1 %17, label %127, label %129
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
  call fastcc void @5(ptr %7, i64 %3, i64 %149, i64 %4, i64 %148, i64 %24)
  %128 = add nsw i64 %148, 1
  br label %129
129:
  %130 = phi i64 [ %128, %127 ], [ %148, %154 ], [ %148, %96 ]
  %131 = icmp eq i64 %150, %50
  br i1 %131, label %132, label %147
132:
  %133 = phi i64 [ 0, %19 ], [ %130, %129 ]
  %134 = sub i64 %45, %133
  %135 = icmp slt i64 %134, 1
  br i1 %135, label %217, label %136
136:
  %137 = add i64 %24, 40
  %138 = inttoptr i64 %137 to ptr
  %139 = add i64 %24, 32
  %140 = inttoptr i64 %139 to ptr
  %141 = add i64 %24, 48
  %142 = inttoptr i64 %141 to ptr
  %143 = add i64 %24, 24
  %144 = inttoptr i64 %143 to ptr
  %145 = add i64 %24, 56
  %146 = inttoptr i64 %145 to ptr
  br label %158
147:
  %148 = phi i64 [ 0, %52 ], [ %130, %129 ]
  %149 = phi i64 [ 0, %52 ], [ %150, %129 ]
  %150 = add nuw nsw i64 %149, 1
  %151 = load i64, ptr %54, align 8
  %152 = load i64, ptr %56, align 8
  %153 = icmp eq i64 %152, 0
  br i1 %153, label %65, label %69
154:
  %155 = phi i64 [ %89, %99 ], [ %93, %97 ]
  %156 = icmp sgt i64 %155, 0
  %157 = xor i1 %17, %156
  br i1 %157, label %127, label %129
158:
  %159 = phi i64 [ %133, %136 ], [ %160, %215 ]
  %160 = add i64 %159, 1
  %161 = load i64, ptr %138, align 8
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %163, label %168
163:
  %164 = load i64, ptr %144, align 8
  %165 = load i64, ptr %146, align 8
  %166 = mul nsw i64 %165, %159
  %167 = add nsw i64 %166, %164
  br label %193
168:
  %169 = load i64, ptr %140, align 8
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
  %181 = load i64, ptr %142, align 8
  %182 = mul nsw i64 %180, %181
  %183 = add nsw i64 %182, %169
  %184 = sdiv i64 %159, %161
  %185 = sext i1 %178 to i64
  %186 = add i64 %184, %185
  br label %187
187:
  %188 = phi i64 [ %183, %173 ], [ %169, %168 ]
  %189 = phi i64 [ %186, %173 ], [ 0, %168 ]
  %190 = load i64, ptr %144, align 8
  %191 = add nsw i64 %190, %189
  %192 = load i64, ptr %146, align 8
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
  %201 = load i64, ptr %142, align 8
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
  %218 = sub nsw i64 %133, %45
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
define internal fastcc void @12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, i64 %7, i64 %8) nounwind {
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
  call fastcc void @11(ptr %13, i64 %1, i64 %2, i64 %5, i64 %48, i64 0)
  call fastcc void @4(ptr %14, i64 %1, i64 %359, i64 %48)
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
  call fastcc void @4(ptr %15, i64 %1, i64 %76, i64 %48)
  %77 = load i64, ptr %15, align 8
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %81, label %79
79:
  %80 = phi i64 [ %8, %9 ], [ %340, %339 ], [ %77, %75 ], [ %345, %344 ]
  store i64 %80, ptr %0, align 8
  ret void
81:
  call fastcc void @2(ptr %16, i64 %1, i64 %48)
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
  call fastcc void @11(ptr %10, i64 %1, i64 %2, i64 %5, i64 %84, i64 0)
  call fastcc void @4(ptr %11, i64 %1, i64 %359, i64 %84)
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
  call fastcc void @2(ptr %12, i64 %1, i64 %84)
  %113 = load i64, ptr %38, align 8
  %114 = load i64, ptr %40, align 8
  %115 = load i64, ptr %42, align 8
  %116 = inttoptr i64 %113 to ptr
  %117 = tail call i64 %116(i64 %84, i64 %114, i64 %115)
  %118 = load i64, ptr %40, align 8
  %119 = load i64, ptr %18, align 8
  %120 = icmp sgt i64 %119, 3
  br i1 %120, label %121, label %132
121:
  %122 = phi i64 [ %129, %121 ], [ 0, %112 ]
  %123 = shl nsw i64 %122, 3
  %124 = add nsw i64 %123, %118
  %125 = add nsw i64 %123, %84
  %126 = inttoptr i64 %124 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  %128 = inttoptr i64 %125 to ptr
  store <4 x i64> %127, ptr %128, align 8
  %129 = add nuw nsw i64 %122, 4
  %130 = add nuw nsw i64 %122, 8
  %131 = icmp sgt i64 %130, %119
  br i1 %131, label %132, label %121
132:
  %133 = phi i64 [ 0, %112 ], [ %129, %121 ]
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
  %143 = add nsw i64 %133, 2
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
  %158 = icmp sgt i64 %157, 3
  br i1 %158, label %159, label %170
159:
  %160 = phi i64 [ %167, %159 ], [ 0, %155 ]
  %161 = shl nsw i64 %160, 3
  %162 = add nsw i64 %161, %48
  %163 = add nsw i64 %161, %156
  %164 = inttoptr i64 %162 to ptr
  %165 = load <4 x i64>, ptr %164, align 8
  %166 = inttoptr i64 %163 to ptr
  store <4 x i64> %165, ptr %166, align 8
  %167 = add nuw nsw i64 %160, 4
  %168 = add nuw nsw i64 %160, 8
  %169 = icmp sgt i64 %168, %157
  br i1 %169, label %170, label %159
170:
  %171 = phi i64 [ 0, %155 ], [ %167, %159 ]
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
  %181 = add nsw i64 %171, 2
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
  %201 = icmp sgt i64 %200, 3
  br i1 %201, label %202, label %213
202:
  %203 = phi i64 [ %210, %202 ], [ 0, %193 ]
  %204 = shl nsw i64 %203, 3
  %205 = add nsw i64 %204, %199
  %206 = add nsw i64 %204, %156
  %207 = inttoptr i64 %205 to ptr
  %208 = load <4 x i64>, ptr %207, align 8
  %209 = inttoptr i64 %206 to ptr
  store <4 x i64> %208, ptr %209, align 8
  %210 = add nuw nsw i64 %203, 4
  %211 = add nuw nsw i64 %203, 8
  %212 = icmp sgt i64 %211, %200
  br i1 %212, label %213, label %202
213:
  %214 = phi i64 [ 0, %193 ], [ %210, %202 ]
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
  %224 = add nsw i64 %214, 2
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
  %243 = phi i64 [ %272, %242 ], [ 0, %239 ]
  %244 = phi i64 [ %273, %242 ], [ 0, %239 ]
  %245 = shl nsw i64 %244, 3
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
  %272 = or i64 %243, %271
  %273 = add nuw nsw i64 %244, 12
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
  call fastcc void @0(ptr %17, i64 %1, i64 %5, i64 %48)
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
  call fastcc void @0(ptr %13, i64 %16, i64 %0, i64 %0)
  %17 = load i64, ptr %13, align 8
  %18 = icmp slt i64 %17, 0
  br i1 %18, label %19, label %22
19:
  %20 = add i64 %16, 16
  %21 = inttoptr i64 %20 to ptr
  br label %525
22:
  %23 = add i64 %16, 248
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = add i64 %16, 8
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = icmp slt i64 %28, 1
  br i1 %29, label %439, label %30
30:
  %31 = phi i64 [ %32, %30 ], [ 0, %22 ]
  %32 = add nuw nsw i64 %31, 1
  %33 = shl i64 %31, 3
  %34 = add i64 %33, %25
  %35 = inttoptr i64 %34 to ptr
  store i64 0, ptr %35, align 8
  %36 = icmp eq i64 %28, %32
  br i1 %36, label %439, label %30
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
  %52 = phi i64 [ %482, %37 ], [ %165, %159 ]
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
  br i1 %65, label %66, label %72
66:
  %67 = load i64, ptr %60, align 8
  %68 = icmp slt i64 %81, %67
  br i1 %68, label %69, label %72
69:
  store i64 0, ptr %10, align 8
  call fastcc void @12(ptr %10, i64 %16, i64 %86, i64 %94, i64 1, i64 %0, i64 %1, i64 %2, i64 %80)
  %70 = load i64, ptr %10, align 8
  %71 = add nsw i64 %81, 1
  br label %72
72:
  %73 = phi i64 [ %70, %69 ], [ %80, %66 ], [ %80, %61 ], [ %80, %79 ]
  %74 = phi i64 [ %71, %69 ], [ %81, %66 ], [ %81, %61 ], [ %81, %79 ]
  %75 = icmp eq i64 %83, %56
  br i1 %75, label %76, label %79
76:
  %77 = icmp eq i64 %74, 0
  %78 = select i1 %77, i64 -1, i64 %73
  br label %96
79:
  %80 = phi i64 [ %52, %58 ], [ %73, %72 ]
  %81 = phi i64 [ 0, %58 ], [ %74, %72 ]
  %82 = phi i64 [ 0, %58 ], [ %83, %72 ]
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
  call fastcc void @3(ptr %9, i64 %16, i64 %91, i64 %93)
  %94 = load i64, ptr %9, align 8
  %95 = icmp sgt i64 %80, -1
  br i1 %95, label %61, label %72
96:
  %97 = phi i64 [ -1, %55 ], [ %78, %76 ]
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
  call fastcc void @11(ptr %8, i64 %16, i64 %102, i64 %0, i64 %107, i64 1)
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
  call fastcc void @3(ptr %11, i64 %16, i64 %107, i64 %132)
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
  call fastcc void @12(ptr %12, i64 %16, i64 %102, i64 %133, i64 0, i64 %0, i64 %1, i64 %2, i64 %52)
  %165 = load i64, ptr %12, align 8
  %166 = icmp slt i64 %165, 0
  br i1 %166, label %167, label %49
167:
  %168 = phi i64 [ %97, %96 ], [ %52, %54 ], [ %136, %130 ], [ %165, %159 ]
  br label %169
169:
  %170 = phi i64 [ %168, %167 ], [ %482, %481 ]
  %171 = icmp slt i64 %170, 0
  %172 = icmp sgt i64 %170, %2
  %173 = select i1 %171, i1 true, i1 %172
  br i1 %173, label %486, label %174
174:
  %175 = add i64 %16, 112
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %179, label %180
179:
  br label %499
180:
  store i64 0, ptr %7, align 8
  %181 = inttoptr i64 %16 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = shl nsw i64 %182, 3
  %184 = mul nsw i64 %183, %170
  %185 = add nsw i64 %184, %1
  %186 = icmp sgt i64 %182, 3
  br i1 %186, label %187, label %198
187:
  %188 = phi i64 [ %195, %187 ], [ 0, %180 ]
  %189 = shl nsw i64 %188, 3
  %190 = add nsw i64 %189, %0
  %191 = add nsw i64 %189, %185
  %192 = inttoptr i64 %190 to ptr
  %193 = load <4 x i64>, ptr %192, align 8
  %194 = inttoptr i64 %191 to ptr
  store <4 x i64> %193, ptr %194, align 8
  %195 = add nuw nsw i64 %188, 4
  %196 = add nuw nsw i64 %188, 8
  %197 = icmp sgt i64 %196, %182
  br i1 %197, label %198, label %187
198:
  %199 = phi i64 [ 0, %180 ], [ %195, %187 ]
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
  %209 = add nsw i64 %199, 2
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
  call fastcc void @1(ptr %6, i64 %16, i64 %185, i64 0)
  %222 = load i64, ptr %6, align 8
  br i1 %186, label %223, label %259
223:
  %224 = tail call i64 @llvm.usub.sat.i64(i64 %182, i64 12)
  %225 = icmp samesign ult i64 %182, 13
  br i1 %225, label %289, label %226
226:
  %227 = phi i64 [ %256, %226 ], [ 0, %223 ]
  %228 = phi i64 [ %257, %226 ], [ 0, %223 ]
  %229 = shl nsw i64 %228, 3
  %230 = add nsw i64 %229, %0
  %231 = add nsw i64 %229, %185
  %232 = inttoptr i64 %230 to ptr
  %233 = load <4 x i64>, ptr %232, align 8
  %234 = add i64 %230, 32
  %235 = inttoptr i64 %234 to ptr
  %236 = load <4 x i64>, ptr %235, align 8
  %237 = add i64 %230, 64
  %238 = inttoptr i64 %237 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = inttoptr i64 %231 to ptr
  %241 = load <4 x i64>, ptr %240, align 8
  %242 = add i64 %231, 32
  %243 = inttoptr i64 %242 to ptr
  %244 = load <4 x i64>, ptr %243, align 8
  %245 = add i64 %231, 64
  %246 = inttoptr i64 %245 to ptr
  %247 = load <4 x i64>, ptr %246, align 8
  %248 = icmp ne <4 x i64> %233, %241
  %249 = icmp ne <4 x i64> %236, %244
  %250 = or <4 x i1> %248, %249
  %251 = icmp ne <4 x i64> %239, %247
  %252 = or <4 x i1> %250, %251
  %253 = bitcast <4 x i1> %252 to i4
  %254 = icmp ne i4 %253, 0
  %255 = zext i1 %254 to i64
  %256 = or i64 %227, %255
  %257 = add nuw nsw i64 %228, 12
  %258 = icmp slt i64 %257, %224
  br i1 %258, label %226, label %289
259:
  br i1 %201, label %268, label %260
260:
  %261 = inttoptr i64 %0 to ptr
  %262 = load <2 x i64>, ptr %261, align 8
  %263 = inttoptr i64 %185 to ptr
  %264 = load <2 x i64>, ptr %263, align 8
  %265 = icmp ne <2 x i64> %262, %264
  %266 = bitcast <2 x i1> %265 to i2
  %267 = zext i2 %266 to i64
  br label %268
268:
  %269 = phi i64 [ %267, %260 ], [ 0, %259 ]
  %270 = phi i64 [ 16, %260 ], [ 0, %259 ]
  br i1 %213, label %281, label %271
271:
  %272 = add i64 %270, %0
  %273 = inttoptr i64 %272 to ptr
  %274 = load i64, ptr %273, align 8
  %275 = add i64 %270, %185
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp ne i64 %274, %277
  %279 = zext i1 %278 to i64
  %280 = or i64 %269, %279
  br label %281
281:
  %282 = phi i64 [ %269, %268 ], [ %280, %271 ]
  %283 = icmp eq i64 %282, 0
  %284 = sext i1 %283 to i64
  %285 = add i64 %16, 120
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %330, label %353
289:
  %290 = phi i64 [ 0, %223 ], [ %256, %226 ]
  %291 = shl nsw i64 %224, 3
  %292 = add nsw i64 %291, %0
  %293 = add nsw i64 %185, %291
  %294 = sub nsw i64 %182, %224
  %295 = add nsw i64 %294, -4
  %296 = inttoptr i64 %292 to ptr
  %297 = load <4 x i64>, ptr %296, align 8
  %298 = shl i64 %295, 2
  %299 = and i64 %298, -8
  %300 = add i64 %299, %292
  %301 = inttoptr i64 %300 to ptr
  %302 = load <4 x i64>, ptr %301, align 8
  %303 = shl i64 %295, 3
  %304 = add i64 %303, %292
  %305 = inttoptr i64 %304 to ptr
  %306 = load <4 x i64>, ptr %305, align 8
  %307 = inttoptr i64 %293 to ptr
  %308 = load <4 x i64>, ptr %307, align 8
  %309 = add i64 %299, %293
  %310 = inttoptr i64 %309 to ptr
  %311 = load <4 x i64>, ptr %310, align 8
  %312 = add i64 %303, %293
  %313 = inttoptr i64 %312 to ptr
  %314 = load <4 x i64>, ptr %313, align 8
  %315 = icmp ne <4 x i64> %297, %308
  %316 = icmp ne <4 x i64> %302, %311
  %317 = or <4 x i1> %315, %316
  %318 = icmp ne <4 x i64> %306, %314
  %319 = or <4 x i1> %317, %318
  %320 = bitcast <4 x i1> %319 to i4
  %321 = icmp ne i4 %320, 0
  %322 = zext i1 %321 to i64
  %323 = or i64 %290, %322
  %324 = icmp eq i64 %323, 0
  %325 = sext i1 %324 to i64
  %326 = add i64 %16, 120
  %327 = inttoptr i64 %326 to ptr
  %328 = load i64, ptr %327, align 8
  %329 = icmp eq i64 %328, 0
  br i1 %329, label %330, label %342
330:
  %331 = phi i1 [ %324, %289 ], [ %283, %281 ]
  %332 = phi i64 [ %325, %289 ], [ %284, %281 ]
  %333 = zext i1 %331 to i64
  %334 = icmp eq i64 %170, 0
  br i1 %334, label %381, label %335
335:
  %336 = add i64 %16, 24
  %337 = inttoptr i64 %336 to ptr
  %338 = add i64 %16, 304
  %339 = inttoptr i64 %338 to ptr
  %340 = add i64 %16, 32
  %341 = inttoptr i64 %340 to ptr
  br label %387
342:
  %343 = phi i64 [ %350, %342 ], [ 0, %289 ]
  %344 = shl nsw i64 %343, 3
  %345 = add nsw i64 %344, %0
  %346 = add nsw i64 %344, %185
  %347 = inttoptr i64 %345 to ptr
  %348 = load <4 x i64>, ptr %347, align 8
  %349 = inttoptr i64 %346 to ptr
  store <4 x i64> %348, ptr %349, align 8
  %350 = add nuw nsw i64 %343, 4
  %351 = add nuw nsw i64 %343, 8
  %352 = icmp sgt i64 %351, %182
  br i1 %352, label %353, label %342
353:
  %354 = phi i64 [ %284, %281 ], [ %325, %342 ]
  %355 = phi i64 [ 0, %281 ], [ %350, %342 ]
  br i1 %201, label %364, label %356
356:
  %357 = shl nsw i64 %355, 3
  %358 = add nsw i64 %357, %0
  %359 = add nsw i64 %357, %185
  %360 = inttoptr i64 %358 to ptr
  %361 = load <2 x i64>, ptr %360, align 8
  %362 = inttoptr i64 %359 to ptr
  store <2 x i64> %361, ptr %362, align 8
  %363 = add nsw i64 %355, 2
  br label %364
364:
  %365 = phi i64 [ %363, %356 ], [ %355, %353 ]
  br i1 %213, label %373, label %366
366:
  %367 = shl i64 %365, 3
  %368 = add i64 %367, %0
  %369 = inttoptr i64 %368 to ptr
  %370 = load i64, ptr %369, align 8
  %371 = add i64 %367, %185
  %372 = inttoptr i64 %371 to ptr
  store i64 %370, ptr %372, align 8
  br label %373
373:
  %374 = add nuw nsw i64 %170, 1
  %375 = add nsw i64 %374, %354
  br label %437
376:
  store i64 0, ptr %7, align 8
  call fastcc void @1(ptr %7, i64 %16, i64 %392, i64 %333)
  %377 = load i64, ptr %7, align 8
  br label %378
378:
  %379 = phi i64 [ %388, %435 ], [ %377, %376 ]
  %380 = icmp eq i64 %390, %170
  br i1 %380, label %381, label %387
381:
  %382 = phi i64 [ %222, %330 ], [ %379, %378 ]
  %383 = icmp eq i64 %382, 0
  %384 = add nuw nsw i64 %170, 1
  %385 = add nsw i64 %384, %332
  %386 = select i1 %383, i64 %385, i64 %382
  br label %437
387:
  %388 = phi i64 [ %222, %335 ], [ %379, %378 ]
  %389 = phi i64 [ 0, %335 ], [ %390, %378 ]
  %390 = add nuw nsw i64 %389, 1
  %391 = mul nsw i64 %389, %183
  %392 = add nsw i64 %391, %1
  %393 = load i64, ptr %337, align 8
  %394 = load i64, ptr %339, align 8
  %395 = load i64, ptr %341, align 8
  %396 = inttoptr i64 %393 to ptr
  %397 = tail call i64 %396(i64 %392, i64 %394, i64 %395)
  %398 = load i64, ptr %339, align 8
  %399 = load i64, ptr %181, align 8
  %400 = icmp sgt i64 %399, 3
  br i1 %400, label %401, label %412
401:
  %402 = phi i64 [ %409, %401 ], [ 0, %387 ]
  %403 = shl nsw i64 %402, 3
  %404 = add nsw i64 %403, %398
  %405 = add nsw i64 %403, %392
  %406 = inttoptr i64 %404 to ptr
  %407 = load <4 x i64>, ptr %406, align 8
  %408 = inttoptr i64 %405 to ptr
  store <4 x i64> %407, ptr %408, align 8
  %409 = add nuw nsw i64 %402, 4
  %410 = add nuw nsw i64 %402, 8
  %411 = icmp sgt i64 %410, %399
  br i1 %411, label %412, label %401
412:
  %413 = phi i64 [ 0, %387 ], [ %409, %401 ]
  %414 = and i64 %399, 2
  %415 = icmp eq i64 %414, 0
  br i1 %415, label %424, label %416
416:
  %417 = shl nsw i64 %413, 3
  %418 = add nsw i64 %417, %398
  %419 = add nsw i64 %417, %392
  %420 = inttoptr i64 %418 to ptr
  %421 = load <2 x i64>, ptr %420, align 8
  %422 = inttoptr i64 %419 to ptr
  store <2 x i64> %421, ptr %422, align 8
  %423 = add nsw i64 %413, 2
  br label %424
424:
  %425 = phi i64 [ %423, %416 ], [ %413, %412 ]
  %426 = and i64 %399, 1
  %427 = icmp eq i64 %426, 0
  br i1 %427, label %435, label %428
428:
  %429 = shl i64 %425, 3
  %430 = add i64 %429, %398
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = add i64 %429, %392
  %434 = inttoptr i64 %433 to ptr
  store i64 %432, ptr %434, align 8
  br label %435
435:
  %436 = icmp eq i64 %388, 0
  br i1 %436, label %376, label %378
437:
  %438 = phi i64 [ %386, %381 ], [ %375, %373 ]
  br label %486
439:
  %440 = add i64 %16, 184
  %441 = inttoptr i64 %440 to ptr
  store i64 0, ptr %441, align 8
  %442 = add i64 %16, 16
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = add i64 %444, 16
  %446 = inttoptr i64 %445 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = icmp eq i64 %447, 0
  br i1 %448, label %481, label %449
449:
  %450 = load i64, ptr %24, align 8
  %451 = add i64 %16, 264
  %452 = inttoptr i64 %451 to ptr
  %453 = load i64, ptr %452, align 8
  br label %454
454:
  %455 = phi i64 [ 0, %449 ], [ %456, %454 ]
  %456 = add nuw nsw i64 %455, 1
  %457 = shl i64 %455, 3
  %458 = add i64 %457, %453
  %459 = inttoptr i64 %458 to ptr
  store i64 0, ptr %459, align 8
  %460 = icmp eq i64 %456, 4
  br i1 %460, label %461, label %454
461:
  %462 = load i64, ptr %443, align 8
  %463 = add i64 %462, 16
  %464 = inttoptr i64 %463 to ptr
  %465 = load i64, ptr %464, align 8
  %466 = load i64, ptr %452, align 8
  %467 = inttoptr i64 %465 to ptr
  %468 = tail call i64 %467(i64 %0, i64 %1, i64 %2, i64 %450, i64 %466)
  %469 = load i64, ptr %452, align 8
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  store i64 %471, ptr %441, align 8
  %472 = add i64 %469, 8
  %473 = inttoptr i64 %472 to ptr
  %474 = load i64, ptr %473, align 8
  %475 = add i64 %469, 16
  %476 = inttoptr i64 %475 to ptr
  %477 = load i64, ptr %476, align 8
  %478 = or i64 %477, %474
  %479 = icmp eq i64 %478, 0
  %480 = select i1 %479, i64 %468, i64 -1
  br label %481
481:
  %482 = phi i64 [ %480, %461 ], [ 0, %439 ]
  %483 = icmp slt i64 %482, 0
  %484 = icmp sgt i64 %482, %2
  %485 = select i1 %483, i1 true, i1 %484
  br i1 %485, label %169, label %37
486:
  %487 = phi i64 [ %170, %169 ], [ %438, %437 ]
  %488 = icmp eq i64 %487, -1
  br i1 %488, label %525, label %489
489:
  %490 = icmp slt i64 %487, 0
  br i1 %490, label %491, label %499
491:
  %492 = add i64 %16, 136
  %493 = inttoptr i64 %492 to ptr
  %494 = load i64, ptr %493, align 8
  %495 = xor i64 %487, -1
  %496 = add i64 %494, %495
  %497 = add i64 %4, 8
  %498 = inttoptr i64 %497 to ptr
  store i64 %496, ptr %498, align 8
  br label %532
499:
  %500 = phi i64 [ %170, %179 ], [ %487, %489 ]
  %501 = icmp sgt i64 %500, %2
  br i1 %501, label %532, label %502
502:
  %503 = load i64, ptr %24, align 8
  %504 = load i64, ptr %27, align 8
  %505 = icmp slt i64 %504, 1
  br i1 %505, label %518, label %506
506:
  %507 = phi i64 [ %508, %506 ], [ 0, %502 ]
  %508 = add nuw nsw i64 %507, 1
  %509 = shl i64 %507, 3
  %510 = add i64 %509, %3
  %511 = inttoptr i64 %510 to ptr
  %512 = load i64, ptr %511, align 8
  %513 = add i64 %509, %503
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = add nsw i64 %515, %512
  store i64 %516, ptr %511, align 8
  %517 = icmp eq i64 %504, %508
  br i1 %517, label %518, label %506
518:
  %519 = inttoptr i64 %4 to ptr
  %520 = load i64, ptr %519, align 8
  %521 = load i64, ptr %441, align 8
  %522 = add nsw i64 %521, %520
  store i64 %522, ptr %519, align 8
  %523 = add i64 %4, 24
  %524 = inttoptr i64 %523 to ptr
  store i64 1, ptr %524, align 8
  br label %532
525:
  %526 = phi ptr [ %21, %19 ], [ %443, %486 ]
  %527 = load i64, ptr %526, align 8
  %528 = inttoptr i64 %527 to ptr
  %529 = load i64, ptr %528, align 8
  %530 = inttoptr i64 %529 to ptr
  %531 = tail call i64 %530(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4)
  br label %532
532:
  %533 = phi i64 [ %531, %525 ], [ 0, %491 ], [ %500, %518 ], [ %500, %499 ]
  ret i64 %533
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
