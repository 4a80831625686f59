; made from e7406847e46953b41c531baaac5d73c337744ffbeb9a71df3f89a837ca69fa6d
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@1 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %2, 1
  %10 = add nsw i64 %8, %9
  %11 = add nsw i64 %10, 8
  %12 = inttoptr i64 %10 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = lshr i32 %13, 1
  %15 = zext nneg i32 %14 to i64
  %16 = icmp ult i32 %13, 258
  br i1 %16, label %17, label %39
17:
  %18 = trunc i64 %3 to i32
  %19 = insertelement <8 x i32> poison, i32 %18, i64 0
  %20 = shufflevector <8 x i32> %19, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %21
21:
  %22 = phi i64 [ %35, %34 ], [ 0, %17 ]
  %23 = shl nsw i64 %22, 2
  %24 = add nsw i64 %23, %11
  %25 = inttoptr i64 %24 to ptr
  %26 = load <8 x i32>, ptr %25, align 4
  %27 = icmp eq <8 x i32> %26, %20
  %28 = bitcast <8 x i1> %27 to i8
  %29 = icmp eq i8 %28, 0
  br i1 %29, label %34, label %30
30:
  %31 = tail call i8 @llvm.cttz.i8(i8 %28, i1 true)
  %32 = zext nneg i8 %31 to i64
  %33 = or disjoint i64 %22, %32
  br label %71
34:
  %35 = add nuw nsw i64 %22, 8
  %36 = icmp samesign ult i64 %35, %15
  br i1 %36, label %21, label %71
37:
  %38 = phi i64 [ %74, %71 ], [ -1, %70 ], [ %61, %63 ]
  store i64 %38, ptr %0, align 8
  ret void
39:
  %40 = add i64 %1, 40
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = icmp eq i32 %14, 0
  br i1 %43, label %60, label %44
44:
  %45 = phi i64 [ %58, %44 ], [ 0, %39 ]
  %46 = phi i64 [ %57, %44 ], [ %15, %39 ]
  %47 = add nsw i64 %46, %45
  %48 = ashr i64 %47, 1
  %49 = shl i64 %48, 2
  %50 = add i64 %49, %11
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %53, i64 %3)
  %54 = load i64, ptr %5, align 8
  %55 = icmp slt i64 %54, 0
  %56 = add nsw i64 %48, 1
  %57 = select i1 %55, i64 %46, i64 %48
  %58 = select i1 %55, i64 %56, i64 %45
  %59 = icmp slt i64 %58, %57
  br i1 %59, label %44, label %60
60:
  %61 = phi i64 [ 0, %39 ], [ %58, %44 ]
  store i64 %42, ptr %41, align 8
  %62 = icmp slt i64 %61, %15
  br i1 %62, label %63, label %70
63:
  %64 = shl i64 %61, 2
  %65 = add i64 %64, %11
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = zext i32 %67 to i64
  %69 = icmp eq i64 %3, %68
  br i1 %69, label %37, label %70
70:
  br label %37
71:
  %72 = phi i64 [ %33, %30 ], [ %35, %34 ]
  %73 = icmp slt i64 %72, %15
  %74 = select i1 %73, i64 %72, i64 -1
  br label %37
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = icmp eq i64 %3, 0
  br i1 %7, label %24, label %8
8:
  %9 = phi i64 [ %22, %8 ], [ 0, %5 ]
  %10 = phi i64 [ %21, %8 ], [ %3, %5 ]
  %11 = add nsw i64 %10, %9
  %12 = ashr i64 %11, 1
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load i32, ptr %15, align 4
  %17 = zext i32 %16 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %17, i64 %4)
  %18 = load i64, ptr %6, align 8
  %19 = icmp slt i64 %18, 0
  %20 = add nsw i64 %12, 1
  %21 = select i1 %19, i64 %10, i64 %12
  %22 = select i1 %19, i64 %20, i64 %9
  %23 = icmp slt i64 %22, %21
  br i1 %23, label %8, label %24
24:
  %25 = phi i64 [ 0, %5 ], [ %22, %8 ]
  store i64 %25, ptr %0, align 8
  ret void
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp eq i64 %2, %3
  br i1 %5, label %85, label %6
6:
  %7 = add i64 %1, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = add i64 %1, 32
  %10 = inttoptr i64 %9 to ptr
  br label %11
11:
  %12 = phi i64 [ %2, %6 ], [ %328, %324 ]
  %13 = phi i64 [ %3, %6 ], [ %327, %324 ]
  %14 = and i64 %12, 1
  %15 = and i64 %14, %13
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %23, label %17
17:
  %18 = shl i64 %12, 32
  %19 = ashr i64 %18, 33
  %20 = shl i64 %13, 32
  %21 = ashr i64 %20, 33
  %22 = sub nsw i64 %19, %21
  br label %85
23:
  %24 = icmp ne i64 %14, 0
  %25 = and i64 %12, 255
  %26 = icmp eq i64 %25, 10
  %27 = or i1 %24, %26
  %28 = and i64 %12, 2
  %29 = icmp eq i64 %28, 0
  %30 = select i1 %29, i64 4, i64 255
  %31 = and i64 %30, %12
  %32 = select i1 %27, i64 1, i64 %31
  %33 = and i64 %13, 1
  %34 = icmp ne i64 %33, 0
  %35 = and i64 %13, 255
  %36 = icmp eq i64 %35, 10
  %37 = or i1 %34, %36
  %38 = and i64 %13, 2
  %39 = icmp eq i64 %38, 0
  %40 = select i1 %39, i64 4, i64 255
  %41 = and i64 %40, %13
  %42 = select i1 %37, i64 1, i64 %41
  %43 = icmp ne i64 %32, %42
  %44 = icmp eq i64 %32, 1
  %45 = or i1 %44, %43
  br i1 %45, label %46, label %84
46:
  %47 = icmp eq i64 %32, %42
  %48 = icmp eq i64 %32, 14
  %49 = or i1 %48, %47
  %50 = icmp eq i64 %42, 14
  %51 = or i1 %50, %49
  br i1 %51, label %55, label %52
52:
  %53 = load i64, ptr %8, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %8, align 8
  br label %55
55:
  br i1 %44, label %240, label %56
56:
  %57 = icmp samesign ult i64 %32, 7
  br i1 %57, label %237, label %240
58:
  br i1 %44, label %254, label %59
59:
  %60 = icmp samesign ult i64 %32, 7
  br i1 %60, label %251, label %254
61:
  br i1 %44, label %83, label %84
62:
  %63 = shl i64 %12, 32
  %64 = ashr i64 %63, 33
  br label %264
65:
  %66 = ashr i64 %12, 32
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %264
68:
  %69 = load i64, ptr %10, align 8
  %70 = add i64 %69, 200
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = lshr i64 %12, 8
  %74 = xor i64 %73, -1
  %75 = shl nsw i64 %74, 3
  %76 = add i64 %72, %75
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = add nsw i64 %78, 40
  %80 = inttoptr i64 %79 to ptr
  %81 = load i32, ptr %80, align 4
  %82 = sext i32 %81 to i64
  br label %264
83:
  br i1 %24, label %62, label %65
84:
  br i1 %29, label %89, label %87
85:
  %86 = phi i64 [ %292, %290 ], [ %289, %287 ], [ %263, %261 ], [ %22, %17 ], [ %88, %87 ], [ %236, %235 ], [ 0, %4 ], [ 0, %315 ], [ 0, %224 ]
  store i64 %86, ptr %0, align 8
  ret void
87:
  %88 = sub nsw i64 %12, %13
  br label %85
89:
  %90 = icmp eq i64 %32, 4
  %91 = load i64, ptr %10, align 8
  %92 = shl nsw i64 %12, 1
  br i1 %90, label %95, label %93
93:
  %94 = shl nsw i64 %13, 1
  br label %209
95:
  %96 = add i64 %91, 4
  %97 = add i64 %96, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = shl nsw i64 %13, 1
  %101 = add i64 %96, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i32, ptr %102, align 4
  %104 = icmp eq i32 %99, %103
  br i1 %104, label %209, label %105
105:
  %106 = add nsw i64 %91, %92
  %107 = add i64 %106, 4
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  %110 = zext i32 %109 to i64
  %111 = shl nuw nsw i64 %110, 1
  %112 = add nsw i64 %111, %91
  %113 = add i64 %112, 4
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = add nsw i64 %91, %100
  %117 = add i64 %116, 4
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = shl nuw nsw i64 %120, 1
  %122 = add nsw i64 %121, %91
  %123 = add i64 %122, 4
  %124 = inttoptr i64 %123 to ptr
  %125 = load i32, ptr %124, align 4
  %126 = icmp eq i32 %125, 6
  %127 = icmp eq i32 %115, 6
  %128 = and i1 %127, %126
  br i1 %128, label %209, label %129
129:
  %130 = inttoptr i64 %122 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = icmp ult i32 %131, 2
  br i1 %132, label %167, label %133
133:
  %134 = and i64 %12, 5
  %135 = icmp eq i64 %134, 4
  br i1 %135, label %136, label %150
136:
  %137 = inttoptr i64 %106 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = and i32 %138, 1
  %140 = icmp eq i32 %139, 0
  br i1 %140, label %150, label %141
141:
  %142 = xor i32 %138, %131
  %143 = icmp ult i32 %142, 2
  br i1 %143, label %144, label %167
144:
  %145 = add nsw i64 %122, 8
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = and i32 %147, 1
  %149 = icmp eq i32 %148, 0
  br i1 %149, label %205, label %167
150:
  %151 = add nsw i64 %112, 8
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = zext i32 %153 to i64
  %155 = and i32 %153, 1
  %156 = icmp ne i32 %155, 0
  %157 = and i64 %154, 255
  %158 = icmp eq i64 %157, 10
  %159 = or i1 %156, %158
  br i1 %159, label %167, label %160
160:
  %161 = and i32 %153, 2
  %162 = icmp eq i32 %161, 0
  %163 = select i1 %162, i64 4, i64 254
  %164 = and i64 %163, %154
  %165 = icmp ne i64 %164, 6
  %166 = or i1 %165, %126
  br i1 %166, label %167, label %205
167:
  %168 = inttoptr i64 %112 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = icmp ult i32 %169, 2
  br i1 %170, label %209, label %171
171:
  %172 = and i64 %13, 7
  %173 = icmp eq i64 %172, 4
  br i1 %173, label %174, label %188
174:
  %175 = inttoptr i64 %116 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = and i32 %176, 1
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %188, label %179
179:
  %180 = xor i32 %176, %169
  %181 = icmp ult i32 %180, 2
  br i1 %181, label %182, label %209
182:
  %183 = add nsw i64 %112, 8
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = and i32 %185, 1
  %187 = icmp eq i32 %186, 0
  br i1 %187, label %205, label %209
188:
  %189 = add nsw i64 %122, 8
  %190 = inttoptr i64 %189 to ptr
  %191 = load i32, ptr %190, align 4
  %192 = zext i32 %191 to i64
  %193 = and i32 %191, 1
  %194 = icmp ne i32 %193, 0
  %195 = and i64 %192, 255
  %196 = icmp eq i64 %195, 10
  %197 = or i1 %194, %196
  br i1 %197, label %209, label %198
198:
  %199 = and i32 %191, 2
  %200 = icmp eq i32 %199, 0
  %201 = select i1 %200, i64 4, i64 254
  %202 = and i64 %201, %192
  %203 = icmp ne i64 %202, 6
  %204 = or i1 %203, %127
  br i1 %204, label %209, label %205
205:
  %206 = load i64, ptr %8, align 8
  %207 = or i64 %206, 1
  store i64 %207, ptr %8, align 8
  %208 = load i64, ptr %10, align 8
  br label %209
209:
  %210 = phi i64 [ %94, %93 ], [ %100, %188 ], [ %100, %198 ], [ %100, %167 ], [ %100, %179 ], [ %100, %105 ], [ %100, %205 ], [ %100, %182 ], [ %100, %95 ]
  %211 = phi i64 [ %91, %93 ], [ %91, %188 ], [ %91, %198 ], [ %91, %167 ], [ %91, %179 ], [ %91, %105 ], [ %208, %205 ], [ %91, %182 ], [ %91, %95 ]
  %212 = phi i1 [ false, %93 ], [ true, %188 ], [ true, %198 ], [ true, %167 ], [ true, %179 ], [ true, %105 ], [ true, %205 ], [ true, %182 ], [ false, %95 ]
  %213 = add nsw i64 %211, %92
  %214 = inttoptr i64 %213 to ptr
  %215 = load i32, ptr %214, align 4
  %216 = lshr i32 %215, 1
  %217 = zext nneg i32 %216 to i64
  %218 = add nsw i64 %211, %210
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = lshr i32 %220, 1
  %222 = icmp eq i32 %216, %221
  br i1 %222, label %223, label %290
223:
  br i1 %212, label %224, label %232
224:
  %225 = add i64 %213, 4
  %226 = inttoptr i64 %225 to ptr
  %227 = load i32, ptr %226, align 4
  %228 = add i64 %218, 4
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = icmp eq i32 %227, %230
  br i1 %231, label %85, label %324
232:
  %233 = add nsw i64 %213, 8
  %234 = add nsw i64 %218, 8
  br label %293
235:
  %236 = sub nsw i64 %12, %13
  br label %85
237:
  %238 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %239 = load i64, ptr %238, align 8
  br label %240
240:
  %241 = phi i64 [ %239, %237 ], [ 2, %55 ], [ 0, %56 ]
  %242 = icmp eq i64 %42, 1
  br i1 %242, label %248, label %243
243:
  %244 = icmp samesign ult i64 %42, 7
  br i1 %244, label %245, label %248
245:
  %246 = getelementptr inbounds nuw i64, ptr @0, i64 %42
  %247 = load i64, ptr %246, align 8
  br label %248
248:
  %249 = phi i64 [ %247, %245 ], [ 2, %240 ], [ 0, %243 ]
  %250 = icmp eq i64 %241, %249
  br i1 %250, label %61, label %58
251:
  %252 = getelementptr inbounds nuw i64, ptr @0, i64 %32
  %253 = load i64, ptr %252, align 8
  br label %254
254:
  %255 = phi i64 [ %253, %251 ], [ 2, %58 ], [ 0, %59 ]
  br i1 %242, label %261, label %256
256:
  %257 = icmp samesign ult i64 %42, 7
  br i1 %257, label %258, label %261
258:
  %259 = getelementptr inbounds nuw i64, ptr @1, i64 %42
  %260 = load i64, ptr %259, align 8
  br label %261
261:
  %262 = phi i64 [ %260, %258 ], [ -2, %254 ], [ 0, %256 ]
  %263 = add nsw i64 %262, %255
  br label %85
264:
  %265 = phi i64 [ %64, %62 ], [ %82, %68 ], [ %66, %65 ]
  br i1 %34, label %266, label %269
266:
  %267 = shl i64 %13, 32
  %268 = ashr i64 %267, 33
  br label %287
269:
  %270 = ashr i64 %13, 32
  %271 = icmp eq i64 %270, 0
  br i1 %271, label %272, label %287
272:
  %273 = load i64, ptr %10, align 8
  %274 = add i64 %273, 200
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = lshr i64 %13, 8
  %278 = xor i64 %277, -1
  %279 = shl nsw i64 %278, 3
  %280 = add i64 %276, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load i64, ptr %281, align 8
  %283 = add nsw i64 %282, 40
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = sext i32 %285 to i64
  br label %287
287:
  %288 = phi i64 [ %268, %266 ], [ %286, %272 ], [ %270, %269 ]
  %289 = sub nsw i64 %265, %288
  br label %85
290:
  %291 = zext nneg i32 %221 to i64
  %292 = sub nsw i64 %217, %291
  br label %85
293:
  %294 = phi i64 [ 0, %232 ], [ %310, %309 ]
  %295 = shl nsw i64 %294, 2
  %296 = add nsw i64 %295, %233
  %297 = add nsw i64 %295, %234
  %298 = inttoptr i64 %296 to ptr
  %299 = load <8 x i32>, ptr %298, align 4
  %300 = inttoptr i64 %297 to ptr
  %301 = load <8 x i32>, ptr %300, align 4
  %302 = icmp ne <8 x i32> %299, %301
  %303 = bitcast <8 x i1> %302 to i8
  %304 = icmp eq i8 %303, 0
  br i1 %304, label %309, label %305
305:
  %306 = tail call i8 @llvm.cttz.i8(i8 %303, i1 true)
  %307 = zext nneg i8 %306 to i64
  %308 = or disjoint i64 %294, %307
  br label %312
309:
  %310 = add nuw nsw i64 %294, 8
  %311 = icmp samesign ult i64 %310, %217
  br i1 %311, label %293, label %312
312:
  %313 = phi i64 [ %308, %305 ], [ %310, %309 ]
  %314 = icmp slt i64 %313, %217
  br i1 %314, label %315, label %235
315:
  %316 = shl i64 %313, 2
  %317 = add i64 %316, %233
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = add i64 %316, %234
  %321 = inttoptr i64 %320 to ptr
  %322 = load i32, ptr %321, align 4
  %323 = icmp eq i32 %319, %322
  br i1 %323, label %85, label %324
324:
  %325 = phi i32 [ %319, %315 ], [ %227, %224 ]
  %326 = phi i32 [ %322, %315 ], [ %230, %224 ]
  %327 = zext i32 %326 to i64
  %328 = zext i32 %325 to i64
  br label %11
}
define i64 @search(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @2(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define noundef i64 @check_pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %1, i64 %2)
  ret i64 0
}
define noundef i64 @check_absent(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = shl nsw i64 %1, 1
  %9 = load i64, ptr %7, align 8
  %10 = add nsw i64 %9, %8
  %11 = add nsw i64 %10, 8
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = zext i32 %13 to i64
  %15 = and i64 %14, 3
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %17, label %30
17:
  %18 = shl nsw i64 %2, 1
  %19 = add nsw i64 %9, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = lshr i32 %21, 1
  %23 = shl nuw nsw i64 %14, 1
  %24 = add nsw i64 %23, %9
  %25 = inttoptr i64 %24 to ptr
  %26 = load i32, ptr %25, align 4
  %27 = lshr i32 %26, 1
  %28 = icmp samesign ult i32 %22, %27
  br i1 %28, label %29, label %30
29:
  call fastcc void @4(ptr %5, i64 %0, i64 %14, i64 %2)
  br label %82
30:
  %31 = add i64 %10, 4
  %32 = inttoptr i64 %31 to ptr
  %33 = load i32, ptr %32, align 4
  %34 = zext i32 %33 to i64
  %35 = and i64 %2, 1
  %36 = icmp ne i64 %35, 0
  %37 = and i64 %2, 255
  %38 = icmp eq i64 %37, 10
  %39 = or i1 %36, %38
  %40 = and i64 %2, 2
  %41 = icmp eq i64 %40, 0
  %42 = select i1 %41, i64 4, i64 255
  %43 = and i64 %42, %2
  %44 = select i1 %39, i64 1, i64 %43
  %45 = icmp eq i64 %44, %34
  %46 = icmp eq i32 %33, 14
  %47 = or i1 %46, %45
  %48 = icmp eq i64 %44, 14
  %49 = or i1 %48, %47
  br i1 %49, label %55, label %50
50:
  %51 = add i64 %0, 40
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %52, align 8
  br label %82
55:
  %56 = and i64 %2, 3
  %57 = icmp eq i64 %56, 0
  br i1 %57, label %58, label %82
58:
  %59 = inttoptr i64 %10 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = lshr i32 %60, 1
  %62 = icmp eq i32 %61, 0
  br i1 %62, label %81, label %63
63:
  %64 = zext nneg i32 %61 to i64
  br label %65
65:
  %66 = phi i64 [ %79, %65 ], [ 0, %63 ]
  %67 = phi i64 [ %78, %65 ], [ %64, %63 ]
  %68 = add nsw i64 %67, %66
  %69 = ashr i64 %68, 1
  %70 = shl i64 %69, 2
  %71 = add i64 %70, %11
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %74, i64 %2)
  %75 = load i64, ptr %4, align 8
  %76 = icmp slt i64 %75, 0
  %77 = add nsw i64 %69, 1
  %78 = select i1 %76, i64 %67, i64 %69
  %79 = select i1 %76, i64 %77, i64 %66
  %80 = icmp slt i64 %79, %78
  br i1 %80, label %65, label %81
81:
  br label %82
82:
  %83 = add i64 %0, 40
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp eq i64 %85, 0
  br i1 %86, label %87, label %102
87:
  %88 = add nsw i64 %0, 35914240
  %89 = shl i64 %2, 32
  %90 = or i64 %89, %1
  %91 = xor i64 %90, -7046029254386353131
  %92 = zext i64 %91 to i128
  %93 = mul nuw i128 %92, 15485907386658061781
  %94 = lshr i128 %93, 64
  %95 = xor i128 %94, %93
  %96 = trunc i128 %95 to i64
  %97 = and i64 %96, 32752
  %98 = add nsw i64 %88, %97
  %99 = inttoptr i64 %98 to ptr
  store i64 %90, ptr %99, align 8
  %100 = add i64 %98, 8
  %101 = inttoptr i64 %100 to ptr
  store i64 1108101562438, ptr %101, align 8
  br label %102
102:
  ret i64 0
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %18, label %16
16:
  %17 = phi i64 [ %265, %460 ], [ 0, %4 ], [ 0, %264 ]
  store i64 %17, ptr %0, align 8
  ret void
18:
  %19 = add i64 %1, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %1, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = shl nuw nsw i64 %2, 1
  %26 = add nsw i64 %24, %25
  %27 = add nsw i64 %26, 8
  %28 = inttoptr i64 %26 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = lshr i32 %29, 1
  %31 = zext nneg i32 %30 to i64
  %32 = and i64 %2, 7
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %140
34:
  %35 = icmp eq i32 %30, 0
  br i1 %35, label %117, label %36
36:
  %37 = shl nuw nsw i64 %3, 1
  %38 = xor i64 %3, -2960836687051489901
  %39 = zext i64 %38 to i128
  %40 = add nsw i64 %1, 35947008
  %41 = shl nuw i64 %3, 32
  br label %268
42:
  %43 = and i32 %275, 1
  %44 = icmp ne i32 %43, 0
  %45 = and i64 %276, 254
  %46 = icmp samesign ult i64 %45, 14
  %47 = select i1 %44, i1 true, i1 %46
  br i1 %47, label %110, label %48
48:
  %49 = load i64, ptr %23, align 8
  %50 = add nsw i64 %49, %37
  %51 = add i64 %50, 4
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = shl nuw nsw i64 %54, 1
  %56 = add nsw i64 %55, %49
  %57 = add nsw i64 %56, 8
  %58 = inttoptr i64 %56 to ptr
  %59 = load i32, ptr %58, align 4
  %60 = lshr i32 %59, 1
  %61 = zext nneg i32 %60 to i64
  %62 = insertelement <8 x i32> poison, i32 %275, i64 0
  %63 = shufflevector <8 x i32> %62, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %88
64:
  %65 = add nsw i64 %50, 8
  %66 = shl i64 %105, 2
  %67 = add i64 %65, %66
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  br label %279
71:
  %72 = xor i64 %276, -7046029254386353131
  %73 = zext i64 %72 to i128
  %74 = mul nuw i128 %73, %39
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = and i64 %77, 524272
  %79 = add nsw i64 %40, %78
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = or disjoint i64 %41, %276
  %83 = icmp eq i64 %81, %82
  br i1 %83, label %84, label %107
84:
  %85 = add i64 %79, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  br label %279
88:
  %89 = phi i64 [ 0, %48 ], [ %102, %101 ]
  %90 = shl nsw i64 %89, 2
  %91 = add nsw i64 %57, %90
  %92 = inttoptr i64 %91 to ptr
  %93 = load <8 x i32>, ptr %92, align 4
  %94 = icmp eq <8 x i32> %93, %63
  %95 = bitcast <8 x i1> %94 to i8
  %96 = icmp eq i8 %95, 0
  br i1 %96, label %101, label %97
97:
  %98 = tail call i8 @llvm.cttz.i8(i8 %95, i1 true)
  %99 = zext nneg i8 %98 to i64
  %100 = or disjoint i64 %89, %99
  br label %104
101:
  %102 = add nuw nsw i64 %89, 8
  %103 = icmp samesign ult i64 %102, %61
  br i1 %103, label %88, label %104
104:
  %105 = phi i64 [ %100, %97 ], [ %102, %101 ]
  %106 = icmp slt i64 %105, %61
  br i1 %106, label %64, label %279
107:
  store i64 0, ptr %5, align 8
  call fastcc void @5(ptr %5, i64 %1, i64 %276, i64 %3)
  %108 = load i64, ptr %5, align 8
  %109 = load i64, ptr %20, align 8
  br label %110
110:
  %111 = phi i64 [ %269, %279 ], [ %109, %107 ], [ %269, %42 ]
  %112 = phi i64 [ %280, %279 ], [ %108, %107 ], [ %276, %42 ]
  %113 = trunc i64 %112 to i32
  %114 = inttoptr i64 %111 to ptr
  store i32 %113, ptr %114, align 4
  %115 = add nsw i64 %111, 4
  store i64 %115, ptr %20, align 8
  %116 = icmp eq i64 %271, %31
  br i1 %116, label %117, label %268
117:
  br label %118
118:
  %119 = phi i64 [ %136, %135 ], [ 0, %117 ]
  %120 = shl nsw i64 %119, 2
  %121 = add nsw i64 %120, %21
  %122 = add nsw i64 %120, %27
  %123 = inttoptr i64 %121 to ptr
  %124 = load <8 x i32>, ptr %123, align 4
  %125 = inttoptr i64 %122 to ptr
  %126 = load <8 x i32>, ptr %125, align 4
  %127 = icmp ne <8 x i32> %124, %126
  %128 = bitcast <8 x i1> %127 to i8
  %129 = icmp eq i8 %128, 0
  br i1 %129, label %135, label %130
130:
  %131 = tail call i8 @llvm.cttz.i8(i8 %128, i1 true)
  %132 = zext nneg i8 %131 to i64
  %133 = or disjoint i64 %119, %132
  %134 = icmp samesign ult i64 %133, %31
  br i1 %134, label %138, label %264
135:
  %136 = add nuw nsw i64 %119, 8
  %137 = icmp samesign ult i64 %136, %31
  br i1 %137, label %118, label %264
138:
  store i64 0, ptr %6, align 8
  call fastcc void @7(ptr %6, i64 %1, i64 %21, i64 1)
  %139 = load i64, ptr %6, align 8
  br label %264
140:
  %141 = add i64 %26, 4
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = zext i32 %143 to i64
  %145 = and i64 %144, 3
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %311, label %282
147:
  store i64 0, ptr %7, align 8
  call fastcc void @5(ptr %7, i64 %1, i64 %144, i64 %3)
  %148 = load i64, ptr %7, align 8
  br label %354
149:
  store i64 0, ptr %8, align 8
  call fastcc void @5(ptr %8, i64 %1, i64 %378, i64 %3)
  %150 = load i64, ptr %8, align 8
  %151 = load i64, ptr %23, align 8
  br label %448
152:
  store i64 0, ptr %9, align 8
  call fastcc void @2(ptr %9, i64 %1, i64 %355, i64 %450)
  %153 = load i64, ptr %9, align 8
  %154 = tail call i64 @llvm.smax.i64(i64 %153, i64 0)
  br label %155
155:
  %156 = phi i64 [ %154, %152 ], [ %370, %448 ]
  %157 = add i64 %373, %27
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = zext i32 %159 to i64
  %161 = and i64 %160, 3
  %162 = icmp eq i64 %161, 0
  br i1 %162, label %192, label %163
163:
  %164 = and i32 %159, 1
  %165 = icmp ne i32 %164, 0
  %166 = and i64 %160, 254
  %167 = icmp samesign ult i64 %166, 14
  %168 = select i1 %165, i1 true, i1 %167
  br i1 %168, label %230, label %169
169:
  %170 = load i64, ptr %23, align 8
  %171 = add nsw i64 %170, %362
  %172 = add i64 %171, 4
  %173 = inttoptr i64 %172 to ptr
  %174 = load i32, ptr %173, align 4
  %175 = zext i32 %174 to i64
  %176 = shl nuw nsw i64 %175, 1
  %177 = add nsw i64 %176, %170
  %178 = add nsw i64 %177, 8
  %179 = inttoptr i64 %177 to ptr
  %180 = load i32, ptr %179, align 4
  %181 = lshr i32 %180, 1
  %182 = zext nneg i32 %181 to i64
  %183 = insertelement <8 x i32> poison, i32 %159, i64 0
  %184 = shufflevector <8 x i32> %183, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %209
185:
  %186 = add nsw i64 %171, 8
  %187 = shl i64 %226, 2
  %188 = add i64 %186, %187
  %189 = inttoptr i64 %188 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = zext i32 %190 to i64
  br label %457
192:
  %193 = xor i64 %160, -7046029254386353131
  %194 = zext i64 %193 to i128
  %195 = mul nuw i128 %194, %364
  %196 = lshr i128 %195, 64
  %197 = xor i128 %196, %195
  %198 = trunc i128 %197 to i64
  %199 = and i64 %198, 524272
  %200 = add nsw i64 %365, %199
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = or disjoint i64 %366, %160
  %204 = icmp eq i64 %202, %203
  br i1 %204, label %205, label %228
205:
  %206 = add i64 %200, 8
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  br label %457
209:
  %210 = phi i64 [ 0, %169 ], [ %223, %222 ]
  %211 = shl nsw i64 %210, 2
  %212 = add nsw i64 %178, %211
  %213 = inttoptr i64 %212 to ptr
  %214 = load <8 x i32>, ptr %213, align 4
  %215 = icmp eq <8 x i32> %214, %184
  %216 = bitcast <8 x i1> %215 to i8
  %217 = icmp eq i8 %216, 0
  br i1 %217, label %222, label %218
218:
  %219 = tail call i8 @llvm.cttz.i8(i8 %216, i1 true)
  %220 = zext nneg i8 %219 to i64
  %221 = or disjoint i64 %210, %220
  br label %225
222:
  %223 = add nuw nsw i64 %210, 8
  %224 = icmp samesign ult i64 %223, %182
  br i1 %224, label %209, label %225
225:
  %226 = phi i64 [ %221, %218 ], [ %223, %222 ]
  %227 = icmp slt i64 %226, %182
  br i1 %227, label %185, label %457
228:
  store i64 0, ptr %10, align 8
  call fastcc void @5(ptr %10, i64 %1, i64 %160, i64 %3)
  %229 = load i64, ptr %10, align 8
  br label %230
230:
  %231 = phi i64 [ %458, %457 ], [ %229, %228 ], [ %160, %163 ]
  %232 = trunc i64 %231 to i32
  %233 = shl i64 %156, 2
  %234 = add i64 %233, %21
  %235 = inttoptr i64 %234 to ptr
  store i32 %232, ptr %235, align 4
  %236 = icmp eq i64 %371, %31
  br i1 %236, label %237, label %369
237:
  %238 = icmp eq i64 %355, %144
  br i1 %238, label %239, label %259
239:
  %240 = phi i64 [ %257, %256 ], [ 0, %237 ]
  %241 = shl nsw i64 %240, 2
  %242 = add nsw i64 %241, %21
  %243 = add nsw i64 %241, %27
  %244 = inttoptr i64 %242 to ptr
  %245 = load <8 x i32>, ptr %244, align 4
  %246 = inttoptr i64 %243 to ptr
  %247 = load <8 x i32>, ptr %246, align 4
  %248 = icmp ne <8 x i32> %245, %247
  %249 = bitcast <8 x i1> %248 to i8
  %250 = icmp eq i8 %249, 0
  br i1 %250, label %256, label %251
251:
  %252 = tail call i8 @llvm.cttz.i8(i8 %249, i1 true)
  %253 = zext nneg i8 %252 to i64
  %254 = or disjoint i64 %240, %253
  %255 = icmp samesign ult i64 %254, %31
  br i1 %255, label %259, label %264
256:
  %257 = add nuw nsw i64 %240, 8
  %258 = icmp samesign ult i64 %257, %31
  br i1 %258, label %239, label %264
259:
  %260 = load i64, ptr %13, align 8
  %261 = icmp eq i64 %260, 0
  br i1 %261, label %262, label %264
262:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %1, i64 %21, i64 %355)
  %263 = load i64, ptr %11, align 8
  br label %264
264:
  %265 = phi i64 [ %2, %130 ], [ %139, %138 ], [ %263, %262 ], [ %2, %259 ], [ %2, %251 ], [ %2, %135 ], [ %2, %256 ]
  store i64 %21, ptr %20, align 8
  %266 = load i64, ptr %13, align 8
  %267 = icmp eq i64 %266, 0
  br i1 %267, label %460, label %16
268:
  %269 = phi i64 [ %21, %36 ], [ %115, %110 ]
  %270 = phi i64 [ 0, %36 ], [ %271, %110 ]
  %271 = add nuw nsw i64 %270, 1
  %272 = shl i64 %270, 2
  %273 = add i64 %272, %27
  %274 = inttoptr i64 %273 to ptr
  %275 = load i32, ptr %274, align 4
  %276 = zext i32 %275 to i64
  %277 = and i64 %276, 3
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %71, label %42
279:
  %280 = phi i64 [ %276, %104 ], [ %87, %84 ], [ %70, %64 ]
  %281 = icmp eq i64 %280, 0
  br i1 %281, label %107, label %110
282:
  %283 = and i32 %143, 1
  %284 = icmp ne i32 %283, 0
  %285 = and i64 %144, 254
  %286 = icmp samesign ult i64 %285, 14
  %287 = select i1 %284, i1 true, i1 %286
  br i1 %287, label %354, label %288
288:
  %289 = shl nuw nsw i64 %3, 1
  %290 = add nsw i64 %24, %289
  %291 = add i64 %290, 4
  %292 = inttoptr i64 %291 to ptr
  %293 = load i32, ptr %292, align 4
  %294 = zext i32 %293 to i64
  %295 = shl nuw nsw i64 %294, 1
  %296 = add nsw i64 %295, %24
  %297 = add nsw i64 %296, 8
  %298 = inttoptr i64 %296 to ptr
  %299 = load i32, ptr %298, align 4
  %300 = lshr i32 %299, 1
  %301 = zext nneg i32 %300 to i64
  %302 = insertelement <8 x i32> poison, i32 %143, i64 0
  %303 = shufflevector <8 x i32> %302, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %332
304:
  %305 = add nsw i64 %290, 8
  %306 = shl i64 %349, 2
  %307 = add i64 %305, %306
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = zext i32 %309 to i64
  br label %351
311:
  %312 = xor i64 %144, -7046029254386353131
  %313 = xor i64 %3, -2960836687051489901
  %314 = zext i64 %312 to i128
  %315 = zext i64 %313 to i128
  %316 = mul nuw i128 %314, %315
  %317 = lshr i128 %316, 64
  %318 = xor i128 %317, %316
  %319 = trunc i128 %318 to i64
  %320 = add nsw i64 %1, 35947008
  %321 = and i64 %319, 524272
  %322 = add nsw i64 %320, %321
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = shl nuw i64 %3, 32
  %326 = or disjoint i64 %325, %144
  %327 = icmp eq i64 %324, %326
  br i1 %327, label %328, label %147
328:
  %329 = add i64 %322, 8
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  br label %351
332:
  %333 = phi i64 [ 0, %288 ], [ %346, %345 ]
  %334 = shl nsw i64 %333, 2
  %335 = add nsw i64 %297, %334
  %336 = inttoptr i64 %335 to ptr
  %337 = load <8 x i32>, ptr %336, align 4
  %338 = icmp eq <8 x i32> %337, %303
  %339 = bitcast <8 x i1> %338 to i8
  %340 = icmp eq i8 %339, 0
  br i1 %340, label %345, label %341
341:
  %342 = tail call i8 @llvm.cttz.i8(i8 %339, i1 true)
  %343 = zext nneg i8 %342 to i64
  %344 = or disjoint i64 %333, %343
  br label %348
345:
  %346 = add nuw nsw i64 %333, 8
  %347 = icmp samesign ult i64 %346, %301
  br i1 %347, label %332, label %348
348:
  %349 = phi i64 [ %344, %341 ], [ %346, %345 ]
  %350 = icmp slt i64 %349, %301
  br i1 %350, label %304, label %351
351:
  %352 = phi i64 [ %144, %348 ], [ %331, %328 ], [ %310, %304 ]
  %353 = icmp eq i64 %352, 0
  br i1 %353, label %147, label %354
354:
  %355 = phi i64 [ %352, %351 ], [ %148, %147 ], [ %144, %282 ]
  %356 = shl nuw nsw i64 %31, 2
  %357 = add nsw i64 %356, %21
  store i64 %357, ptr %20, align 8
  %358 = icmp eq i32 %30, 0
  br i1 %358, label %237, label %359
359:
  %360 = shl nuw nsw i64 %144, 1
  %361 = add nuw nsw i64 %360, 8
  %362 = shl nuw nsw i64 %3, 1
  %363 = xor i64 %3, -2960836687051489901
  %364 = zext i64 %363 to i128
  %365 = add nsw i64 %1, 35947008
  %366 = shl nuw i64 %3, 32
  %367 = shl nsw i64 %355, 1
  %368 = add i64 %367, 8
  br label %369
369:
  %370 = phi i64 [ 0, %359 ], [ %371, %230 ]
  %371 = add nuw nsw i64 %370, 1
  %372 = load i64, ptr %23, align 8
  %373 = shl i64 %370, 2
  %374 = add nuw nsw i64 %373, %361
  %375 = add i64 %374, %372
  %376 = inttoptr i64 %375 to ptr
  %377 = load i32, ptr %376, align 4
  %378 = zext i32 %377 to i64
  %379 = and i64 %378, 3
  %380 = icmp eq i64 %379, 0
  br i1 %380, label %409, label %381
381:
  %382 = and i32 %377, 1
  %383 = icmp ne i32 %382, 0
  %384 = and i64 %378, 254
  %385 = icmp samesign ult i64 %384, 14
  %386 = select i1 %383, i1 true, i1 %385
  br i1 %386, label %448, label %387
387:
  %388 = add nsw i64 %372, %362
  %389 = add i64 %388, 4
  %390 = inttoptr i64 %389 to ptr
  %391 = load i32, ptr %390, align 4
  %392 = zext i32 %391 to i64
  %393 = shl nuw nsw i64 %392, 1
  %394 = add nsw i64 %393, %372
  %395 = add nsw i64 %394, 8
  %396 = inttoptr i64 %394 to ptr
  %397 = load i32, ptr %396, align 4
  %398 = lshr i32 %397, 1
  %399 = zext nneg i32 %398 to i64
  %400 = insertelement <8 x i32> poison, i32 %377, i64 0
  %401 = shufflevector <8 x i32> %400, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %426
402:
  %403 = add nsw i64 %388, 8
  %404 = shl i64 %443, 2
  %405 = add i64 %403, %404
  %406 = inttoptr i64 %405 to ptr
  %407 = load i32, ptr %406, align 4
  %408 = zext i32 %407 to i64
  br label %445
409:
  %410 = xor i64 %378, -7046029254386353131
  %411 = zext i64 %410 to i128
  %412 = mul nuw i128 %411, %364
  %413 = lshr i128 %412, 64
  %414 = xor i128 %413, %412
  %415 = trunc i128 %414 to i64
  %416 = and i64 %415, 524272
  %417 = add nsw i64 %365, %416
  %418 = inttoptr i64 %417 to ptr
  %419 = load i64, ptr %418, align 8
  %420 = or disjoint i64 %366, %378
  %421 = icmp eq i64 %419, %420
  br i1 %421, label %422, label %149
422:
  %423 = add i64 %417, 8
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  br label %445
426:
  %427 = phi i64 [ 0, %387 ], [ %440, %439 ]
  %428 = shl nsw i64 %427, 2
  %429 = add nsw i64 %395, %428
  %430 = inttoptr i64 %429 to ptr
  %431 = load <8 x i32>, ptr %430, align 4
  %432 = icmp eq <8 x i32> %431, %401
  %433 = bitcast <8 x i1> %432 to i8
  %434 = icmp eq i8 %433, 0
  br i1 %434, label %439, label %435
435:
  %436 = tail call i8 @llvm.cttz.i8(i8 %433, i1 true)
  %437 = zext nneg i8 %436 to i64
  %438 = or disjoint i64 %427, %437
  br label %442
439:
  %440 = add nuw nsw i64 %427, 8
  %441 = icmp samesign ult i64 %440, %399
  br i1 %441, label %426, label %442
442:
  %443 = phi i64 [ %438, %435 ], [ %440, %439 ]
  %444 = icmp slt i64 %443, %399
  br i1 %444, label %402, label %445
445:
  %446 = phi i64 [ %378, %442 ], [ %425, %422 ], [ %408, %402 ]
  %447 = icmp eq i64 %446, 0
  br i1 %447, label %149, label %448
448:
  %449 = phi i64 [ %372, %445 ], [ %151, %149 ], [ %372, %381 ]
  %450 = phi i64 [ %446, %445 ], [ %150, %149 ], [ %378, %381 ]
  %451 = add i64 %368, %373
  %452 = add i64 %451, %449
  %453 = inttoptr i64 %452 to ptr
  %454 = load i32, ptr %453, align 4
  %455 = zext i32 %454 to i64
  %456 = icmp eq i64 %450, %455
  br i1 %456, label %155, label %152
457:
  %458 = phi i64 [ %160, %225 ], [ %208, %205 ], [ %191, %185 ]
  %459 = icmp eq i64 %458, 0
  br i1 %459, label %228, label %230
460:
  %461 = add nsw i64 %1, 35947008
  %462 = xor i64 %2, -7046029254386353131
  %463 = zext i64 %462 to i128
  %464 = xor i64 %3, -2960836687051489901
  %465 = zext i64 %464 to i128
  %466 = mul nuw i128 %465, %463
  %467 = lshr i128 %466, 64
  %468 = xor i128 %467, %466
  %469 = trunc i128 %468 to i64
  %470 = and i64 %469, 524272
  %471 = add nsw i64 %461, %470
  %472 = shl nuw i64 %3, 32
  %473 = or disjoint i64 %472, %2
  %474 = inttoptr i64 %471 to ptr
  store i64 %473, ptr %474, align 8
  %475 = add i64 %471, 8
  %476 = inttoptr i64 %475 to ptr
  store i64 %265, ptr %476, align 8
  br label %16
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %309
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %289
22:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %23 = add i64 %1, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %285
27:
  %28 = load i64, ptr %8, align 8
  %29 = and i64 %13, -4
  %30 = add nsw i64 %29, 7
  %31 = and i64 %30, -8
  %32 = add nsw i64 %31, 8
  %33 = add i64 %28, 416
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %195, label %37
37:
  %38 = add i64 %28, 96
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl nuw nsw i64 %340, 7
  %42 = or disjoint i64 %41, 8
  %43 = add i64 %42, %40
  %44 = add i64 %28, 104
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47(i64 %43)
  %49 = add i64 %28, 120
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %341
  %53 = inttoptr i64 %52 to ptr
  %54 = load atomic i64, ptr %53 acquire, align 8
  %55 = add i64 %28, 80
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %54, -8
  %59 = shl i64 %348, %58
  %60 = add nsw i64 %59, %57
  %61 = shl nsw i64 -1, %58
  %62 = xor i64 %61, -1
  %63 = and i64 %336, %62
  %64 = shl nuw nsw i64 %63, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %228
69:
  %70 = load i64, ptr %8, align 8
  %71 = icmp slt i64 %14, 1
  br i1 %71, label %72, label %169
72:
  %73 = phi i64 [ %3, %69 ], [ %181, %169 ]
  %74 = add i64 %1, 352
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 360
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 368
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %70, 128
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp eq i64 %90, %93
  br label %95
95:
  %96 = phi i1 [ %94, %87 ], [ false, %72 ]
  %97 = icmp sgt i64 %31, 1023
  br i1 %97, label %102, label %98
98:
  %99 = shl nsw i64 %73, 1
  %100 = icmp sgt i64 %99, %81
  %101 = select i1 %96, i1 %100, i1 false
  br i1 %101, label %102, label %131
102:
  %103 = add nsw i64 %31, 16
  %104 = add i64 %70, 512
  %105 = inttoptr i64 %104 to ptr
  %106 = load atomic i64, ptr %105 acquire, align 8
  %107 = add nsw i64 %106, %103
  %108 = add i64 %70, 88
  %109 = inttoptr i64 %108 to ptr
  %110 = load atomic i64, ptr %109 acquire, align 8
  %111 = shl i64 8, %110
  %112 = add nsw i64 %107, %111
  %113 = add i64 %70, 136
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp sgt i64 %112, %115
  br i1 %116, label %188, label %117
117:
  %118 = atomicrmw add ptr %105, i64 %103 acq_rel, align 8
  %119 = freeze i64 %118
  %120 = add nsw i64 %119, %103
  %121 = load atomic i64, ptr %109 acquire, align 8
  %122 = shl i64 8, %121
  %123 = add nsw i64 %120, %122
  %124 = load i64, ptr %114, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %188, label %126
126:
  %127 = icmp eq i64 %119, 0
  %128 = and i64 %119, 8
  %129 = xor i64 %128, %78
  %130 = add nsw i64 %129, %119
  br i1 %127, label %188, label %183
131:
  br i1 %96, label %166, label %132
132:
  %133 = add i64 %70, 512
  %134 = inttoptr i64 %133 to ptr
  %135 = load atomic i64, ptr %134 acquire, align 8
  %136 = add nsw i64 %135, 4096
  %137 = add i64 %70, 88
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl i64 8, %139
  %141 = add nsw i64 %136, %140
  %142 = add i64 %70, 136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp sgt i64 %141, %144
  br i1 %145, label %188, label %146
146:
  %147 = atomicrmw add ptr %134, i64 4096 acq_rel, align 8
  %148 = add nsw i64 %147, 4096
  %149 = load atomic i64, ptr %138 acquire, align 8
  %150 = shl i64 8, %149
  %151 = add nsw i64 %150, %148
  %152 = load i64, ptr %143, align 8
  %153 = icmp sgt i64 %151, %152
  %154 = icmp eq i64 %147, 0
  %155 = or i1 %154, %153
  br i1 %155, label %188, label %156
156:
  %157 = and i64 %147, 8
  %158 = xor i64 %157, %78
  %159 = add nsw i64 %158, %147
  store i64 %148, ptr %84, align 8
  %160 = add i64 %70, 128
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %1, 368
  %164 = inttoptr i64 %163 to ptr
  store i64 %162, ptr %164, align 8
  %165 = add nsw i64 %159, %32
  br label %166
166:
  %167 = phi i64 [ %165, %156 ], [ %82, %131 ]
  %168 = phi i64 [ %159, %156 ], [ %81, %131 ]
  store i64 %167, ptr %75, align 8
  br label %183
169:
  %170 = phi i64 [ %181, %169 ], [ %3, %69 ]
  %171 = phi i64 [ %172, %169 ], [ 0, %69 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %173, %2
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  %178 = and i64 %177, 3
  %179 = icmp eq i64 %178, 0
  %180 = select i1 %179, i64 %177, i64 0
  %181 = tail call i64 @llvm.smax.i64(i64 %180, i64 %170)
  %182 = icmp eq i64 %14, %172
  br i1 %182, label %72, label %169
183:
  %184 = phi i64 [ %130, %126 ], [ %168, %166 ]
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %188, label %186
186:
  store i64 0, ptr %5, align 8
  call fastcc void @10(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
  %187 = load i64, ptr %5, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %186 ], [ 0, %183 ], [ 0, %117 ], [ %234, %283 ], [ 0, %146 ], [ 0, %126 ], [ 0, %102 ], [ 0, %132 ]
  %190 = add i64 %28, 112
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %43)
  br label %216
195:
  %196 = add i64 %28, 512
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %3, 0
  %200 = select i1 %199, i64 0, i64 8
  %201 = and i64 %198, 8
  %202 = xor i64 %201, %200
  %203 = add nsw i64 %202, %198
  %204 = add nsw i64 %203, %32
  %205 = add i64 %28, 88
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = shl i64 8, %207
  %209 = add nsw i64 %204, %208
  %210 = add i64 %28, 136
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = icmp sgt i64 %209, %212
  br i1 %213, label %219, label %214
214:
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
  %215 = load i64, ptr %6, align 8
  store atomic i64 %204, ptr %197 release, align 8
  br label %216
216:
  %217 = phi i64 [ %189, %188 ], [ %215, %214 ]
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %219, label %285
219:
  %220 = add i64 %28, 144
  %221 = inttoptr i64 %220 to ptr
  store i64 1, ptr %221, align 8
  %222 = add i64 %28, 64
  %223 = inttoptr i64 %222 to ptr
  store i64 1, ptr %223, align 8
  %224 = add i64 %28, 72
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 1, ptr %227, align 8
  store i64 2, ptr %24, align 8
  br label %285
228:
  %229 = phi i64 [ %248, %242 ], [ %67, %37 ]
  %230 = phi i64 [ %244, %242 ], [ %63, %37 ]
  %231 = lshr i64 %229, 32
  %232 = icmp eq i64 %231, %336
  br i1 %232, label %233, label %242
233:
  %234 = and i64 %229, 4294967295
  %235 = shl nuw nsw i64 %234, 1
  %236 = add nsw i64 %235, %28
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = zext nneg i32 %239 to i64
  %241 = icmp eq i64 %14, %240
  br i1 %241, label %250, label %242
242:
  %243 = add nuw nsw i64 %230, 1
  %244 = and i64 %243, %62
  %245 = shl i64 %244, 3
  %246 = add i64 %245, %60
  %247 = inttoptr i64 %246 to ptr
  %248 = load atomic i64, ptr %247 acquire, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %69, label %228
250:
  %251 = and i64 %229, 7
  %252 = icmp eq i64 %251, 4
  br i1 %252, label %253, label %258
253:
  %254 = add i64 %236, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  br label %258
258:
  %259 = phi i64 [ %257, %253 ], [ 0, %250 ]
  %260 = icmp eq i64 %259, %3
  br i1 %260, label %261, label %242
261:
  %262 = add nsw i64 %236, 8
  br label %263
263:
  %264 = phi i64 [ 0, %261 ], [ %281, %280 ]
  %265 = shl nsw i64 %264, 2
  %266 = add nsw i64 %262, %265
  %267 = add nsw i64 %265, %2
  %268 = inttoptr i64 %266 to ptr
  %269 = load <8 x i32>, ptr %268, align 4
  %270 = inttoptr i64 %267 to ptr
  %271 = load <8 x i32>, ptr %270, align 4
  %272 = icmp ne <8 x i32> %269, %271
  %273 = bitcast <8 x i1> %272 to i8
  %274 = icmp eq i8 %273, 0
  br i1 %274, label %280, label %275
275:
  %276 = tail call i8 @llvm.cttz.i8(i8 %273, i1 true)
  %277 = zext nneg i8 %276 to i64
  %278 = or disjoint i64 %264, %277
  %279 = icmp slt i64 %278, %14
  br i1 %279, label %242, label %283
280:
  %281 = add nuw nsw i64 %264, 8
  %282 = icmp slt i64 %281, %14
  br i1 %282, label %263, label %283
283:
  %284 = icmp eq i64 %234, 0
  br i1 %284, label %69, label %188
285:
  %286 = phi i64 [ 0, %22 ], [ 0, %219 ], [ %217, %216 ]
  br label %287
287:
  %288 = phi i64 [ %366, %415 ], [ %286, %285 ]
  store i64 %288, ptr %0, align 8
  ret void
289:
  %290 = phi i64 [ %306, %289 ], [ %17, %19 ]
  %291 = phi i64 [ %307, %289 ], [ 0, %19 ]
  %292 = shl i64 %291, 2
  %293 = add i64 %292, %2
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 4
  %296 = xor i64 %295, -6884282663029611473
  %297 = add i64 %20, %292
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, %290
  %301 = zext i64 %296 to i128
  %302 = zext i64 %300 to i128
  %303 = mul nuw i128 %302, %301
  %304 = lshr i128 %303, 64
  %305 = xor i128 %304, %303
  %306 = trunc i128 %305 to i64
  %307 = add nuw nsw i64 %291, 4
  %308 = icmp sgt i64 %291, %21
  br i1 %308, label %309, label %289
309:
  %310 = phi i64 [ %17, %4 ], [ %306, %289 ]
  %311 = phi i64 [ 0, %4 ], [ %307, %289 ]
  %312 = icmp slt i64 %311, %14
  br i1 %312, label %313, label %329
313:
  %314 = phi i64 [ %326, %313 ], [ %310, %309 ]
  %315 = phi i64 [ %327, %313 ], [ %311, %309 ]
  %316 = shl i64 %315, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %314, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %315, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %310, %309 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %341, %339
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %22, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %22, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %22, label %287
}
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = sub nsw i64 %11, %2
  %13 = ashr i64 %12, 2
  %14 = add i64 %1, 40
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp slt i64 %13, 1
  br i1 %17, label %136, label %18
18:
  %19 = add i64 %2, -4
  %20 = add i64 %2, -8
  br label %62
21:
  %22 = add i64 %19, %65
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = zext i32 %24 to i64
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %25, i64 %69)
  %26 = load i64, ptr %7, align 8
  %27 = icmp sgt i64 %26, 0
  br i1 %27, label %28, label %46
28:
  %29 = phi i64 [ %30, %39 ], [ %63, %21 ]
  %30 = add nsw i64 %29, -1
  %31 = shl i64 %30, 2
  %32 = add i64 %31, %2
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = shl i64 %29, 2
  %36 = add i64 %35, %2
  %37 = inttoptr i64 %36 to ptr
  store i32 %34, ptr %37, align 4
  %38 = icmp sgt i64 %30, %71
  br i1 %38, label %39, label %46
39:
  %40 = add i64 %20, %35
  %41 = inttoptr i64 %40 to ptr
  %42 = load i32, ptr %41, align 4
  %43 = zext i32 %42 to i64
  store i64 0, ptr %8, align 8
  call fastcc void @4(ptr %8, i64 %1, i64 %43, i64 %69)
  %44 = load i64, ptr %8, align 8
  %45 = icmp sgt i64 %44, 0
  br i1 %45, label %28, label %46
46:
  %47 = phi ptr [ %67, %62 ], [ %67, %21 ], [ %33, %28 ], [ %33, %39 ]
  store i32 %68, ptr %47, align 4
  %48 = icmp eq i64 %64, %13
  br i1 %48, label %73, label %62
49:
  %50 = phi i64 [ %53, %60 ], [ 12, %75 ]
  %51 = phi i64 [ %52, %60 ], [ %2, %75 ]
  %52 = phi i64 [ %51, %60 ], [ %77, %75 ]
  %53 = shl nsw i64 %50, 1
  %54 = srem i64 %13, %53
  %55 = icmp sgt i64 %54, 0
  %56 = sdiv i64 %13, %53
  %57 = zext i1 %55 to i64
  %58 = add nsw i64 %56, %57
  %59 = icmp sgt i64 %58, 0
  br i1 %59, label %78, label %60
60:
  %61 = icmp slt i64 %53, %13
  br i1 %61, label %49, label %136
62:
  %63 = phi i64 [ 0, %18 ], [ %64, %46 ]
  %64 = add nuw nsw i64 %63, 1
  %65 = shl i64 %63, 2
  %66 = add i64 %65, %2
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = zext i32 %68 to i64
  %70 = urem i64 %63, 12
  %71 = sub nuw nsw i64 %63, %70
  %72 = icmp eq i64 %70, 0
  br i1 %72, label %46, label %21
73:
  %74 = icmp sgt i64 %13, 12
  br i1 %74, label %75, label %136
75:
  %76 = and i64 %12, -4
  %77 = add nsw i64 %76, %2
  br label %49
78:
  %79 = phi i64 [ %82, %134 ], [ 0, %49 ]
  %80 = phi i64 [ %81, %134 ], [ %58, %49 ]
  %81 = add nsw i64 %80, -1
  %82 = add i64 %79, %53
  %83 = add nsw i64 %79, %50
  %84 = tail call i64 @llvm.smin.i64(i64 %13, i64 %83)
  %85 = shl nsw i64 %84, 2
  %86 = add nsw i64 %85, %51
  %87 = tail call i64 @llvm.smin.i64(i64 %13, i64 %82)
  %88 = shl nsw i64 %87, 2
  %89 = add nsw i64 %88, %51
  %90 = shl nsw i64 %79, 2
  %91 = icmp slt i64 %90, %85
  %92 = icmp slt i64 %85, %88
  %93 = select i1 %91, i1 true, i1 %92
  br i1 %93, label %94, label %134
94:
  %95 = add nsw i64 %90, %52
  %96 = add nsw i64 %90, %51
  br label %97
97:
  %98 = phi i64 [ %129, %127 ], [ %96, %94 ]
  %99 = phi i64 [ %128, %127 ], [ %86, %94 ]
  %100 = phi i64 [ %130, %127 ], [ %95, %94 ]
  %101 = icmp eq i64 %99, %89
  br i1 %101, label %102, label %104
102:
  %103 = inttoptr i64 %98 to ptr
  br label %117
104:
  %105 = icmp slt i64 %98, %86
  br i1 %105, label %108, label %106
106:
  %107 = inttoptr i64 %99 to ptr
  br label %122
108:
  %109 = inttoptr i64 %98 to ptr
  %110 = load i32, ptr %109, align 4
  %111 = zext i32 %110 to i64
  %112 = inttoptr i64 %99 to ptr
  %113 = load i32, ptr %112, align 4
  %114 = zext i32 %113 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %111, i64 %114)
  %115 = load i64, ptr %6, align 8
  %116 = icmp slt i64 %115, 1
  br i1 %116, label %117, label %122
117:
  %118 = phi ptr [ %103, %102 ], [ %109, %108 ]
  %119 = load i32, ptr %118, align 4
  %120 = inttoptr i64 %100 to ptr
  store i32 %119, ptr %120, align 4
  %121 = add nsw i64 %98, 4
  br label %127
122:
  %123 = phi ptr [ %107, %106 ], [ %112, %108 ]
  %124 = load i32, ptr %123, align 4
  %125 = inttoptr i64 %100 to ptr
  store i32 %124, ptr %125, align 4
  %126 = add nsw i64 %99, 4
  br label %127
127:
  %128 = phi i64 [ %99, %117 ], [ %126, %122 ]
  %129 = phi i64 [ %121, %117 ], [ %98, %122 ]
  %130 = add nsw i64 %100, 4
  %131 = icmp slt i64 %129, %86
  %132 = icmp slt i64 %128, %89
  %133 = select i1 %131, i1 true, i1 %132
  br i1 %133, label %97, label %134
134:
  %135 = icmp sgt i64 %80, 1
  br i1 %135, label %78, label %60
136:
  %137 = phi i64 [ %2, %73 ], [ %2, %4 ], [ %52, %60 ]
  %138 = icmp eq i64 %3, 0
  br i1 %138, label %140, label %139
139:
  store i64 %16, ptr %15, align 8
  br label %140
140:
  br i1 %17, label %168, label %141
141:
  %142 = add i64 %2, -4
  br label %157
143:
  %144 = shl i64 %158, 2
  %145 = add i64 %142, %144
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = icmp eq i32 %147, %164
  br i1 %148, label %154, label %149
149:
  %150 = phi i64 [ %144, %143 ], [ 0, %157 ]
  %151 = add i64 %150, %2
  %152 = inttoptr i64 %151 to ptr
  store i32 %164, ptr %152, align 4
  %153 = add nsw i64 %158, 1
  br label %154
154:
  %155 = phi i64 [ %153, %149 ], [ %158, %143 ]
  %156 = icmp eq i64 %160, %13
  br i1 %156, label %166, label %157
157:
  %158 = phi i64 [ 0, %141 ], [ %155, %154 ]
  %159 = phi i64 [ 0, %141 ], [ %160, %154 ]
  %160 = add nuw nsw i64 %159, 1
  %161 = shl i64 %159, 2
  %162 = add i64 %161, %137
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = icmp eq i64 %158, 0
  br i1 %165, label %149, label %143
166:
  %167 = shl nsw i64 %155, 2
  br label %168
168:
  %169 = phi i64 [ 0, %140 ], [ %167, %166 ]
  %170 = add nsw i64 %169, %2
  store i64 %170, ptr %10, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %2, i64 0)
  %171 = load i64, ptr %5, align 8
  store i64 %171, ptr %0, align 8
  ret void
}
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = icmp slt i64 %4, 1
  br i1 %7, label %35, label %8
8:
  %9 = add i64 %2, -4
  br label %24
10:
  %11 = shl i64 %25, 2
  %12 = add i64 %9, %11
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = icmp eq i32 %14, %31
  br i1 %15, label %21, label %16
16:
  %17 = phi i64 [ %11, %10 ], [ 0, %24 ]
  %18 = add i64 %17, %2
  %19 = inttoptr i64 %18 to ptr
  store i32 %31, ptr %19, align 4
  %20 = add nsw i64 %25, 1
  br label %21
21:
  %22 = phi i64 [ %20, %16 ], [ %25, %10 ]
  %23 = icmp eq i64 %27, %4
  br i1 %23, label %33, label %24
24:
  %25 = phi i64 [ 0, %8 ], [ %22, %21 ]
  %26 = phi i64 [ 0, %8 ], [ %27, %21 ]
  %27 = add nuw nsw i64 %26, 1
  %28 = shl i64 %26, 2
  %29 = add i64 %28, %3
  %30 = inttoptr i64 %29 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = icmp eq i64 %25, 0
  br i1 %32, label %16, label %10
33:
  %34 = shl nsw i64 %22, 2
  br label %35
35:
  %36 = phi i64 [ 0, %5 ], [ %34, %33 ]
  %37 = add nsw i64 %36, %2
  %38 = add i64 %1, 48
  %39 = inttoptr i64 %38 to ptr
  store i64 %37, ptr %39, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %1, i64 %2, i64 0)
  %40 = load i64, ptr %6, align 8
  store i64 %40, ptr %0, align 8
  ret void
}
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = alloca i64, align 8
  %9 = icmp slt i64 %2, %3
  %10 = icmp slt i64 %4, %5
  %11 = select i1 %9, i1 true, i1 %10
  br i1 %11, label %12, label %49
12:
  %13 = phi i64 [ %44, %42 ], [ %2, %7 ]
  %14 = phi i64 [ %43, %42 ], [ %4, %7 ]
  %15 = phi i64 [ %45, %42 ], [ %6, %7 ]
  %16 = icmp eq i64 %14, %5
  br i1 %16, label %17, label %19
17:
  %18 = inttoptr i64 %13 to ptr
  br label %32
19:
  %20 = icmp slt i64 %13, %3
  br i1 %20, label %23, label %21
21:
  %22 = inttoptr i64 %14 to ptr
  br label %37
23:
  %24 = inttoptr i64 %13 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = zext i32 %25 to i64
  %27 = inttoptr i64 %14 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  store i64 0, ptr %8, align 8
  call fastcc void @4(ptr %8, i64 %1, i64 %26, i64 %29)
  %30 = load i64, ptr %8, align 8
  %31 = icmp slt i64 %30, 1
  br i1 %31, label %32, label %37
32:
  %33 = phi ptr [ %18, %17 ], [ %24, %23 ]
  %34 = load i32, ptr %33, align 4
  %35 = inttoptr i64 %15 to ptr
  store i32 %34, ptr %35, align 4
  %36 = add nsw i64 %13, 4
  br label %42
37:
  %38 = phi ptr [ %22, %21 ], [ %27, %23 ]
  %39 = load i32, ptr %38, align 4
  %40 = inttoptr i64 %15 to ptr
  store i32 %39, ptr %40, align 4
  %41 = add nsw i64 %14, 4
  br label %42
42:
  %43 = phi i64 [ %14, %32 ], [ %41, %37 ]
  %44 = phi i64 [ %36, %32 ], [ %13, %37 ]
  %45 = add nsw i64 %15, 4
  %46 = icmp slt i64 %44, %3
  %47 = icmp slt i64 %43, %5
  %48 = select i1 %46, i1 true, i1 %47
  br i1 %48, label %12, label %49
49:
  %50 = phi i64 [ %6, %7 ], [ %45, %42 ]
  store i64 %50, ptr %0, align 8
  ret void
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %254, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define noundef i64 @canonical(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = alloca i64, align 8
  %10 = alloca i64, align 8
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  %15 = alloca i64, align 8
  %16 = alloca i64, align 8
  %17 = alloca i64, align 8
  %18 = alloca i64, align 8
  %19 = alloca i64, align 8
  %20 = alloca i64, align 8
  %21 = alloca i64, align 8
  %22 = alloca i64, align 8
  %23 = alloca i64, align 8
  %24 = alloca i64, align 8
  %25 = alloca i64, align 8
  %26 = alloca i64, align 8
  %27 = alloca i64, align 8
  %28 = alloca i64, align 8
  %29 = alloca i64, align 8
  %30 = alloca i64, align 8
  %31 = alloca i64, align 8
  %32 = alloca i64, align 8
  %33 = alloca i64, align 8
  %34 = alloca i64, align 8
  %35 = alloca i64, align 8
  %36 = alloca i64, align 8
  %37 = alloca i64, align 8
  %38 = alloca i64, align 8
  %39 = add i64 %0, 32
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %41, 368
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %0, 48
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %41, 392
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = icmp slt i64 %50, 1
  br i1 %51, label %1132, label %52
52:
  %53 = add i64 %41, 384
  %54 = inttoptr i64 %53 to ptr
  %55 = icmp eq i64 %3, 0
  %56 = add nsw i64 %0, 36471296
  %57 = add nsw i64 %0, 35947008
  %58 = add i64 %0, 40
  %59 = inttoptr i64 %58 to ptr
  br label %2145
60:
  %61 = shl i64 %2153, 2
  %62 = and i64 %61, 17179869180
  %63 = add i64 %62, %1
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = zext i32 %65 to i64
  %67 = and i64 %66, 3
  %68 = icmp eq i64 %67, 0
  %69 = select i1 %55, i1 %68, i1 false
  br i1 %69, label %70, label %81
70:
  %71 = shl nuw nsw i64 %66, 1
  %72 = add nsw i64 %71, %2156
  %73 = inttoptr i64 %72 to ptr
  %74 = load i32, ptr %73, align 4
  %75 = icmp ult i32 %74, 10
  br i1 %75, label %81, label %76
76:
  %77 = load i64, ptr %46, align 8
  %78 = trunc i64 %2153 to i32
  %79 = inttoptr i64 %77 to ptr
  store i32 %78, ptr %79, align 4
  %80 = add nsw i64 %77, 4
  store i64 %80, ptr %46, align 8
  br label %2142
81:
  %82 = shl nsw i64 %2146, 1
  %83 = add nsw i64 %2156, %82
  %84 = inttoptr i64 %83 to ptr
  %85 = load i32, ptr %84, align 4
  %86 = and i32 %85, -2
  %87 = icmp eq i32 %86, 2
  br i1 %87, label %88, label %97
88:
  %89 = add nsw i64 %83, 8
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = zext i32 %91 to i64
  store i64 0, ptr %38, align 8
  %93 = add i64 %2156, 376
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = icmp eq i64 %95, %92
  br i1 %96, label %1111, label %1037
97:
  %98 = or i64 %2146, 1
  %99 = xor i64 %66, -7046029254386353131
  %100 = xor i64 %98, -2960836687051489901
  %101 = zext i64 %99 to i128
  %102 = zext i64 %100 to i128
  %103 = mul nuw i128 %101, %102
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = and i64 %106, 262128
  %108 = add nsw i64 %107, %56
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = shl i64 %98, 32
  %112 = or disjoint i64 %111, %66
  %113 = icmp eq i64 %110, %112
  br i1 %113, label %114, label %118
114:
  %115 = add i64 %108, 8
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  br label %2164
118:
  br i1 %55, label %119, label %124
119:
  %120 = add i64 %2156, 424
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp ne i64 %122, 0
  br label %124
124:
  %125 = phi i1 [ %123, %119 ], [ false, %118 ]
  %126 = and i64 %66, 7
  %127 = icmp eq i64 %126, 4
  br i1 %127, label %128, label %632
128:
  %129 = shl nuw nsw i64 %66, 1
  %130 = add nsw i64 %129, %2156
  %131 = inttoptr i64 %130 to ptr
  %132 = load i32, ptr %131, align 4
  %133 = lshr i32 %132, 1
  %134 = icmp eq i32 %133, 0
  br i1 %134, label %632, label %135
135:
  %136 = zext nneg i32 %133 to i64
  %137 = add i64 %130, 4
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = zext i32 %139 to i64
  %141 = shl nuw nsw i64 %140, 1
  %142 = shl nuw nsw i64 %136, 2
  %143 = add i64 %2156, 4
  %144 = add i64 %143, %142
  %145 = add i64 %144, %141
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = and i32 %147, 3
  %149 = icmp eq i32 %148, 0
  %150 = select i1 %149, i1 true, i1 %125
  br i1 %150, label %632, label %151
151:
  store i64 0, ptr %37, align 8
  %152 = or disjoint i64 %129, 4
  %153 = add i64 %152, %2156
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = zext i32 %155 to i64
  %157 = xor i64 %156, -7046029254386353131
  %158 = xor i64 %2146, -2960836687051489901
  %159 = zext i64 %157 to i128
  %160 = zext i64 %158 to i128
  %161 = mul nuw i128 %159, %160
  %162 = lshr i128 %161, 64
  %163 = xor i128 %162, %161
  %164 = trunc i128 %163 to i64
  %165 = and i64 %164, 262128
  %166 = add nsw i64 %165, %56
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = shl i64 %2146, 32
  %170 = or disjoint i64 %169, %156
  %171 = icmp eq i64 %168, %170
  br i1 %171, label %425, label %429
172:
  %173 = load i64, ptr %40, align 8
  %174 = shl i64 %573, 1
  %175 = and i64 %174, 8589934590
  %176 = load i64, ptr %46, align 8
  %177 = lshr i64 %573, 31
  %178 = and i64 %177, 8589934590
  %179 = add nsw i64 %173, %178
  %180 = inttoptr i64 %179 to ptr
  %181 = load i32, ptr %180, align 4
  %182 = lshr i32 %181, 1
  %183 = zext nneg i32 %182 to i64
  %184 = add nsw i64 %179, 8
  %185 = add nuw nsw i64 %183, 7
  %186 = lshr i64 %185, 3
  %187 = icmp eq i64 %186, 0
  br i1 %187, label %576, label %590
188:
  %189 = phi i64 [ 0, %191 ], [ %338, %330 ]
  %190 = icmp eq i64 %605, %586
  br i1 %190, label %340, label %602
191:
  %192 = icmp slt i64 %603, 1
  br i1 %192, label %188, label %193
193:
  %194 = add i64 %588, %606
  %195 = inttoptr i64 %194 to ptr
  br label %608
196:
  %197 = add i64 %621, 4
  %198 = inttoptr i64 %197 to ptr
  %199 = load i32, ptr %198, align 4
  %200 = zext i32 %199 to i64
  %201 = shl nuw nsw i64 %200, 1
  %202 = shl i64 %245, 2
  %203 = add i64 %619, 8
  %204 = add i64 %203, %202
  %205 = add i64 %204, %201
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  br label %208
208:
  %209 = phi i32 [ %207, %196 ], [ %618, %244 ]
  %210 = zext i32 %209 to i64
  %211 = add i64 %619, %152
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = zext i32 %213 to i64
  store i64 0, ptr %33, align 8
  call fastcc void @2(ptr %33, i64 %0, i64 %214, i64 %210)
  %215 = load i64, ptr %33, align 8
  %216 = tail call i64 @llvm.smax.i64(i64 %215, i64 0)
  %217 = load i64, ptr %40, align 8
  %218 = shl i64 %216, 2
  %219 = add i64 %589, %217
  %220 = add i64 %219, %218
  %221 = inttoptr i64 %220 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = zext i32 %222 to i64
  store i64 0, ptr %32, align 8
  %224 = add i64 %217, 376
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = icmp eq i64 %226, %617
  br i1 %227, label %629, label %247
228:
  %229 = phi i64 [ 0, %608 ], [ %242, %241 ]
  %230 = shl nsw i64 %229, 2
  %231 = add nsw i64 %622, %230
  %232 = inttoptr i64 %231 to ptr
  %233 = load <8 x i32>, ptr %232, align 4
  %234 = icmp eq <8 x i32> %233, %628
  %235 = bitcast <8 x i1> %234 to i8
  %236 = icmp eq i8 %235, 0
  br i1 %236, label %241, label %237
237:
  %238 = tail call i8 @llvm.cttz.i8(i8 %235, i1 true)
  %239 = zext nneg i8 %238 to i64
  %240 = or disjoint i64 %229, %239
  br label %244
241:
  %242 = add nuw nsw i64 %229, 8
  %243 = icmp samesign ult i64 %242, %626
  br i1 %243, label %228, label %244
244:
  %245 = phi i64 [ %240, %237 ], [ %242, %241 ]
  %246 = icmp slt i64 %245, %626
  br i1 %246, label %196, label %208
247:
  %248 = and i64 %223, 3
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %278, label %250
250:
  %251 = and i32 %222, 1
  %252 = icmp ne i32 %251, 0
  %253 = and i64 %223, 254
  %254 = icmp samesign ult i64 %253, 14
  %255 = select i1 %252, i1 true, i1 %254
  br i1 %255, label %629, label %256
256:
  %257 = add nsw i64 %217, %620
  %258 = add i64 %257, 4
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = zext i32 %260 to i64
  %262 = shl nuw nsw i64 %261, 1
  %263 = add nsw i64 %262, %217
  %264 = add nsw i64 %263, 8
  %265 = inttoptr i64 %263 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = lshr i32 %266, 1
  %268 = zext nneg i32 %267 to i64
  %269 = insertelement <8 x i32> poison, i32 %222, i64 0
  %270 = shufflevector <8 x i32> %269, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %298
271:
  %272 = add nsw i64 %257, 8
  %273 = shl i64 %315, 2
  %274 = add i64 %272, %273
  %275 = inttoptr i64 %274 to ptr
  %276 = load i32, ptr %275, align 4
  %277 = zext i32 %276 to i64
  br label %317
278:
  %279 = xor i64 %223, -7046029254386353131
  %280 = xor i64 %617, -2960836687051489901
  %281 = zext i64 %279 to i128
  %282 = zext i64 %280 to i128
  %283 = mul nuw i128 %281, %282
  %284 = lshr i128 %283, 64
  %285 = xor i128 %284, %283
  %286 = trunc i128 %285 to i64
  %287 = and i64 %286, 524272
  %288 = add nsw i64 %287, %57
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = shl nuw i64 %617, 32
  %292 = or disjoint i64 %291, %223
  %293 = icmp eq i64 %290, %292
  br i1 %293, label %294, label %320
294:
  %295 = add i64 %288, 8
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  br label %317
298:
  %299 = phi i64 [ 0, %256 ], [ %312, %311 ]
  %300 = shl nsw i64 %299, 2
  %301 = add nsw i64 %264, %300
  %302 = inttoptr i64 %301 to ptr
  %303 = load <8 x i32>, ptr %302, align 4
  %304 = icmp eq <8 x i32> %303, %270
  %305 = bitcast <8 x i1> %304 to i8
  %306 = icmp eq i8 %305, 0
  br i1 %306, label %311, label %307
307:
  %308 = tail call i8 @llvm.cttz.i8(i8 %305, i1 true)
  %309 = zext nneg i8 %308 to i64
  %310 = or disjoint i64 %299, %309
  br label %314
311:
  %312 = add nuw nsw i64 %299, 8
  %313 = icmp samesign ult i64 %312, %268
  br i1 %313, label %298, label %314
314:
  %315 = phi i64 [ %310, %307 ], [ %312, %311 ]
  %316 = icmp slt i64 %315, %268
  br i1 %316, label %271, label %317
317:
  %318 = phi i64 [ %223, %314 ], [ %297, %294 ], [ %277, %271 ]
  %319 = icmp eq i64 %318, 0
  br i1 %319, label %320, label %629
320:
  call fastcc void @5(ptr %32, i64 %0, i64 %223, i64 %617)
  %321 = load i64, ptr %32, align 8
  br label %629
322:
  store i64 0, ptr %31, align 8
  br i1 %55, label %323, label %325
323:
  %324 = icmp slt i64 %630, %610
  br i1 %324, label %329, label %330
325:
  %326 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %31, i64 %0, i64 %630, i64 %610)
  %327 = load i64, ptr %31, align 8
  store i64 %326, ptr %59, align 8
  %328 = icmp sgt i64 %327, -1
  br i1 %328, label %330, label %329
329:
  br label %330
330:
  %331 = phi i64 [ %630, %329 ], [ %610, %325 ], [ %610, %323 ]
  %332 = phi i64 [ 0, %329 ], [ %609, %325 ], [ %609, %323 ]
  %333 = shl i64 %332, 2
  %334 = add i64 %333, %176
  %335 = inttoptr i64 %334 to ptr
  store i32 %616, ptr %335, align 4
  %336 = icmp eq i64 %630, %331
  %337 = zext i1 %336 to i64
  %338 = add nsw i64 %332, %337
  %339 = icmp eq i64 %612, %603
  br i1 %339, label %188, label %608
340:
  %341 = phi i64 [ 1, %602 ], [ %189, %188 ]
  %342 = load i64, ptr %40, align 8
  br label %343
343:
  %344 = phi i64 [ %579, %576 ], [ %342, %340 ]
  %345 = phi i64 [ %183, %576 ], [ %341, %340 ]
  %346 = inttoptr i64 %176 to ptr
  %347 = load i32, ptr %346, align 4
  %348 = zext i32 %347 to i64
  store i64 0, ptr %30, align 8
  %349 = add i64 %344, 376
  %350 = inttoptr i64 %349 to ptr
  %351 = load i64, ptr %350, align 8
  %352 = icmp eq i64 %351, %348
  br i1 %352, label %1115, label %353
353:
  br i1 %68, label %383, label %354
354:
  %355 = and i32 %65, 1
  %356 = icmp ne i32 %355, 0
  %357 = and i64 %66, 252
  %358 = icmp samesign ult i64 %357, 14
  %359 = select i1 %356, i1 true, i1 %358
  br i1 %359, label %1115, label %360
360:
  %361 = shl nuw nsw i64 %348, 1
  %362 = add nsw i64 %361, %344
  %363 = add i64 %362, 4
  %364 = inttoptr i64 %363 to ptr
  %365 = load i32, ptr %364, align 4
  %366 = zext i32 %365 to i64
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %344
  %369 = add nsw i64 %368, 8
  %370 = inttoptr i64 %368 to ptr
  %371 = load i32, ptr %370, align 4
  %372 = lshr i32 %371, 1
  %373 = zext nneg i32 %372 to i64
  %374 = insertelement <8 x i32> poison, i32 %65, i64 0
  %375 = shufflevector <8 x i32> %374, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %401
376:
  %377 = add nsw i64 %362, 8
  %378 = shl i64 %418, 2
  %379 = add i64 %377, %378
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = zext i32 %381 to i64
  br label %420
383:
  %384 = xor i64 %348, -2960836687051489901
  %385 = zext i64 %384 to i128
  %386 = mul nuw i128 %385, %101
  %387 = lshr i128 %386, 64
  %388 = xor i128 %387, %386
  %389 = trunc i128 %388 to i64
  %390 = and i64 %389, 524272
  %391 = add nsw i64 %390, %57
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = shl nuw i64 %348, 32
  %395 = or disjoint i64 %394, %66
  %396 = icmp eq i64 %393, %395
  br i1 %396, label %397, label %423
397:
  %398 = add i64 %391, 8
  %399 = inttoptr i64 %398 to ptr
  %400 = load i64, ptr %399, align 8
  br label %420
401:
  %402 = phi i64 [ 0, %360 ], [ %415, %414 ]
  %403 = shl nsw i64 %402, 2
  %404 = add nsw i64 %369, %403
  %405 = inttoptr i64 %404 to ptr
  %406 = load <8 x i32>, ptr %405, align 4
  %407 = icmp eq <8 x i32> %406, %375
  %408 = bitcast <8 x i1> %407 to i8
  %409 = icmp eq i8 %408, 0
  br i1 %409, label %414, label %410
410:
  %411 = tail call i8 @llvm.cttz.i8(i8 %408, i1 true)
  %412 = zext nneg i8 %411 to i64
  %413 = or disjoint i64 %402, %412
  br label %417
414:
  %415 = add nuw nsw i64 %402, 8
  %416 = icmp samesign ult i64 %415, %373
  br i1 %416, label %401, label %417
417:
  %418 = phi i64 [ %413, %410 ], [ %415, %414 ]
  %419 = icmp slt i64 %418, %373
  br i1 %419, label %376, label %420
420:
  %421 = phi i64 [ %66, %417 ], [ %400, %397 ], [ %382, %376 ]
  %422 = icmp eq i64 %421, 0
  br i1 %422, label %423, label %1115
423:
  call fastcc void @5(ptr %30, i64 %0, i64 %66, i64 %348)
  %424 = load i64, ptr %30, align 8
  br label %1115
425:
  %426 = add i64 %166, 8
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  br label %572
429:
  store i64 0, ptr %36, align 8
  %430 = load i64, ptr %46, align 8
  %431 = lshr i32 %85, 1
  %432 = icmp eq i32 %431, 0
  br i1 %432, label %471, label %433
433:
  %434 = zext nneg i32 %431 to i64
  %435 = add i64 %82, 8
  %436 = and i64 %156, 3
  %437 = icmp eq i64 %436, 0
  %438 = and i32 %155, 1
  %439 = icmp ne i32 %438, 0
  %440 = and i64 %156, 254
  %441 = icmp samesign ult i64 %440, 14
  %442 = select i1 %439, i1 true, i1 %441
  %443 = insertelement <8 x i32> poison, i32 %155, i64 0
  %444 = shufflevector <8 x i32> %443, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %481
445:
  store i64 0, ptr %34, align 8
  br i1 %55, label %446, label %448
446:
  %447 = icmp slt i64 %562, %482
  br i1 %447, label %452, label %453
448:
  %449 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %34, i64 %0, i64 %562, i64 %482)
  %450 = load i64, ptr %34, align 8
  store i64 %449, ptr %59, align 8
  %451 = icmp sgt i64 %450, -1
  br i1 %451, label %453, label %452
452:
  store i64 %430, ptr %46, align 8
  br label %453
453:
  %454 = phi i64 [ %562, %452 ], [ %482, %448 ], [ %482, %446 ]
  %455 = icmp eq i64 %562, %454
  br i1 %455, label %456, label %460
456:
  %457 = load i64, ptr %46, align 8
  %458 = inttoptr i64 %457 to ptr
  store i32 %490, ptr %458, align 4
  %459 = add nsw i64 %457, 4
  store i64 %459, ptr %46, align 8
  br label %460
460:
  %461 = icmp eq i64 %484, %434
  br i1 %461, label %462, label %481
462:
  %463 = load i64, ptr %46, align 8
  %464 = load i64, ptr %40, align 8
  %465 = add nsw i64 %464, %82
  %466 = inttoptr i64 %465 to ptr
  %467 = load i32, ptr %466, align 4
  %468 = lshr i32 %467, 1
  %469 = zext nneg i32 %468 to i64
  %470 = shl nuw nsw i64 %469, 2
  br label %471
471:
  %472 = phi i64 [ %470, %462 ], [ 0, %429 ]
  %473 = phi i64 [ %463, %462 ], [ %430, %429 ]
  %474 = phi i64 [ %454, %462 ], [ 0, %429 ]
  %475 = sub nsw i64 %473, %430
  %476 = icmp eq i64 %475, %472
  br i1 %476, label %477, label %478
477:
  store i64 %430, ptr %46, align 8
  br label %564
478:
  store i64 0, ptr %36, align 8
  call fastcc void @6(ptr %36, i64 %0, i64 %430, i64 0)
  %479 = load i64, ptr %36, align 8
  %480 = shl i64 %479, 32
  br label %564
481:
  %482 = phi i64 [ 0, %433 ], [ %454, %460 ]
  %483 = phi i64 [ 0, %433 ], [ %484, %460 ]
  %484 = add nuw nsw i64 %483, 1
  %485 = load i64, ptr %40, align 8
  %486 = shl i64 %483, 2
  %487 = add i64 %435, %486
  %488 = add i64 %487, %485
  %489 = inttoptr i64 %488 to ptr
  %490 = load i32, ptr %489, align 4
  %491 = zext i32 %490 to i64
  store i64 0, ptr %35, align 8
  %492 = add i64 %485, 376
  %493 = inttoptr i64 %492 to ptr
  %494 = load i64, ptr %493, align 8
  %495 = icmp eq i64 %494, %491
  br i1 %495, label %561, label %496
496:
  br i1 %437, label %519, label %497
497:
  br i1 %442, label %561, label %498
498:
  %499 = shl nuw nsw i64 %491, 1
  %500 = add nsw i64 %499, %485
  %501 = add i64 %500, 4
  %502 = inttoptr i64 %501 to ptr
  %503 = load i32, ptr %502, align 4
  %504 = zext i32 %503 to i64
  %505 = shl nuw nsw i64 %504, 1
  %506 = add nsw i64 %505, %485
  %507 = add nsw i64 %506, 8
  %508 = inttoptr i64 %506 to ptr
  %509 = load i32, ptr %508, align 4
  %510 = lshr i32 %509, 1
  %511 = zext nneg i32 %510 to i64
  br label %537
512:
  %513 = add nsw i64 %500, 8
  %514 = shl i64 %554, 2
  %515 = add i64 %513, %514
  %516 = inttoptr i64 %515 to ptr
  %517 = load i32, ptr %516, align 4
  %518 = zext i32 %517 to i64
  br label %556
519:
  %520 = xor i64 %491, -2960836687051489901
  %521 = zext i64 %520 to i128
  %522 = mul nuw i128 %521, %159
  %523 = lshr i128 %522, 64
  %524 = xor i128 %523, %522
  %525 = trunc i128 %524 to i64
  %526 = and i64 %525, 524272
  %527 = add nsw i64 %526, %57
  %528 = inttoptr i64 %527 to ptr
  %529 = load i64, ptr %528, align 8
  %530 = shl nuw i64 %491, 32
  %531 = or disjoint i64 %530, %156
  %532 = icmp eq i64 %529, %531
  br i1 %532, label %533, label %559
533:
  %534 = add i64 %527, 8
  %535 = inttoptr i64 %534 to ptr
  %536 = load i64, ptr %535, align 8
  br label %556
537:
  %538 = phi i64 [ 0, %498 ], [ %551, %550 ]
  %539 = shl nsw i64 %538, 2
  %540 = add nsw i64 %507, %539
  %541 = inttoptr i64 %540 to ptr
  %542 = load <8 x i32>, ptr %541, align 4
  %543 = icmp eq <8 x i32> %542, %444
  %544 = bitcast <8 x i1> %543 to i8
  %545 = icmp eq i8 %544, 0
  br i1 %545, label %550, label %546
546:
  %547 = tail call i8 @llvm.cttz.i8(i8 %544, i1 true)
  %548 = zext nneg i8 %547 to i64
  %549 = or disjoint i64 %538, %548
  br label %553
550:
  %551 = add nuw nsw i64 %538, 8
  %552 = icmp samesign ult i64 %551, %511
  br i1 %552, label %537, label %553
553:
  %554 = phi i64 [ %549, %546 ], [ %551, %550 ]
  %555 = icmp slt i64 %554, %511
  br i1 %555, label %512, label %556
556:
  %557 = phi i64 [ %156, %553 ], [ %536, %533 ], [ %518, %512 ]
  %558 = icmp eq i64 %557, 0
  br i1 %558, label %559, label %561
559:
  call fastcc void @5(ptr %35, i64 %0, i64 %156, i64 %491)
  %560 = load i64, ptr %35, align 8
  br label %561
561:
  %562 = phi i64 [ %156, %481 ], [ %557, %556 ], [ %560, %559 ], [ %156, %497 ]
  %563 = icmp eq i64 %483, 0
  br i1 %563, label %452, label %445
564:
  %565 = phi i64 [ %480, %478 ], [ %169, %477 ]
  %566 = load i64, ptr %59, align 8
  %567 = icmp eq i64 %566, 0
  br i1 %567, label %568, label %2164
568:
  %569 = or i64 %565, %474
  store i64 %170, ptr %167, align 8
  %570 = add i64 %166, 8
  %571 = inttoptr i64 %570 to ptr
  store i64 %569, ptr %571, align 8
  br label %572
572:
  %573 = phi i64 [ %569, %568 ], [ %428, %425 ]
  %574 = load i64, ptr %59, align 8
  %575 = icmp eq i64 %574, 0
  br i1 %575, label %172, label %2164
576:
  %577 = shl nuw nsw i64 %183, 2
  %578 = add nsw i64 %577, %176
  store i64 %578, ptr %46, align 8
  %579 = load i64, ptr %40, align 8
  %580 = add nsw i64 %579, %129
  %581 = inttoptr i64 %580 to ptr
  %582 = load i32, ptr %581, align 4
  %583 = lshr i32 %582, 1
  %584 = icmp eq i32 %583, 0
  br i1 %584, label %343, label %585
585:
  %586 = zext nneg i32 %583 to i64
  %587 = add nuw nsw i64 %175, 8
  %588 = add i64 %587, %173
  %589 = add nuw nsw i64 %129, 8
  br label %602
590:
  %591 = phi i64 [ %593, %590 ], [ %186, %172 ]
  %592 = phi i64 [ %594, %590 ], [ 0, %172 ]
  %593 = add nsw i64 %591, -1
  %594 = add nuw nsw i64 %592, 8
  %595 = shl nsw i64 %592, 2
  %596 = add nsw i64 %184, %595
  %597 = add nsw i64 %595, %176
  %598 = inttoptr i64 %596 to ptr
  %599 = load <8 x i32>, ptr %598, align 4
  %600 = inttoptr i64 %597 to ptr
  store <8 x i32> %599, ptr %600, align 4
  %601 = icmp samesign ugt i64 %591, 1
  br i1 %601, label %590, label %576
602:
  %603 = phi i64 [ %183, %585 ], [ %189, %188 ]
  %604 = phi i64 [ 0, %585 ], [ %605, %188 ]
  %605 = add nuw nsw i64 %604, 1
  %606 = shl i64 %604, 2
  %607 = icmp eq i64 %603, 1
  br i1 %607, label %340, label %191
608:
  %609 = phi i64 [ 0, %193 ], [ %338, %330 ]
  %610 = phi i64 [ 0, %193 ], [ %331, %330 ]
  %611 = phi i64 [ 0, %193 ], [ %612, %330 ]
  %612 = add nuw nsw i64 %611, 1
  %613 = shl i64 %611, 2
  %614 = add i64 %613, %176
  %615 = inttoptr i64 %614 to ptr
  %616 = load i32, ptr %615, align 4
  %617 = zext i32 %616 to i64
  %618 = load i32, ptr %195, align 4
  %619 = load i64, ptr %40, align 8
  %620 = shl nuw nsw i64 %617, 1
  %621 = add nsw i64 %619, %620
  %622 = add nsw i64 %621, 8
  %623 = inttoptr i64 %621 to ptr
  %624 = load i32, ptr %623, align 4
  %625 = lshr i32 %624, 1
  %626 = zext nneg i32 %625 to i64
  %627 = insertelement <8 x i32> poison, i32 %618, i64 0
  %628 = shufflevector <8 x i32> %627, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %228
629:
  %630 = phi i64 [ %223, %208 ], [ %318, %317 ], [ %321, %320 ], [ %223, %250 ]
  %631 = icmp eq i64 %611, 0
  br i1 %631, label %329, label %322
632:
  br i1 %68, label %633, label %895
633:
  %634 = shl nuw nsw i64 %66, 1
  %635 = add nsw i64 %634, %2156
  %636 = inttoptr i64 %635 to ptr
  %637 = load i32, ptr %636, align 4
  %638 = icmp ult i32 %637, 10
  br i1 %638, label %895, label %642
639:
  %640 = and i32 %637, 1
  %641 = icmp eq i32 %640, 0
  br i1 %641, label %645, label %895
642:
  br i1 %127, label %639, label %643
643:
  %644 = icmp eq i64 %126, 0
  br i1 %644, label %654, label %645
645:
  %646 = add i64 %635, 4
  %647 = inttoptr i64 %646 to ptr
  %648 = load i32, ptr %647, align 4
  %649 = zext i32 %648 to i64
  %650 = shl nuw nsw i64 %649, 1
  %651 = add nsw i64 %650, %2156
  %652 = inttoptr i64 %651 to ptr
  %653 = load i32, ptr %652, align 4
  br label %654
654:
  %655 = phi i32 [ %637, %643 ], [ %653, %645 ]
  %656 = phi i64 [ %634, %643 ], [ %650, %645 ]
  %657 = load i64, ptr %46, align 8
  %658 = lshr i32 %655, 1
  %659 = icmp eq i32 %658, 0
  br i1 %659, label %720, label %660
660:
  %661 = zext nneg i32 %658 to i64
  %662 = add nuw nsw i64 %656, 8
  %663 = xor i64 %2146, -2960836687051489901
  %664 = zext i64 %663 to i128
  %665 = shl i64 %2146, 32
  %666 = add i64 %82, 8
  br label %667
667:
  %668 = phi i64 [ 0, %660 ], [ %718, %717 ]
  %669 = phi i64 [ 0, %660 ], [ %670, %717 ]
  %670 = add nuw nsw i64 %669, 1
  %671 = load i64, ptr %40, align 8
  %672 = shl i64 %669, 2
  %673 = add nuw nsw i64 %662, %672
  %674 = add i64 %673, %671
  %675 = inttoptr i64 %674 to ptr
  %676 = load i32, ptr %675, align 4
  %677 = zext i32 %676 to i64
  %678 = xor i64 %677, -7046029254386353131
  %679 = zext i64 %678 to i128
  %680 = mul nuw i128 %679, %664
  %681 = lshr i128 %680, 64
  %682 = xor i128 %681, %680
  %683 = trunc i128 %682 to i64
  %684 = and i64 %683, 262128
  %685 = add nsw i64 %684, %56
  %686 = inttoptr i64 %685 to ptr
  %687 = load i64, ptr %686, align 8
  %688 = or disjoint i64 %665, %677
  %689 = icmp eq i64 %687, %688
  br i1 %689, label %727, label %731
690:
  store i64 0, ptr %25, align 8
  br i1 %55, label %691, label %693
691:
  %692 = icmp samesign ult i64 %878, %668
  br i1 %692, label %697, label %698
693:
  %694 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %25, i64 %0, i64 %878, i64 %668)
  %695 = load i64, ptr %25, align 8
  store i64 %694, ptr %59, align 8
  %696 = icmp sgt i64 %695, -1
  br i1 %696, label %698, label %697
697:
  store i64 %657, ptr %46, align 8
  br label %702
698:
  %699 = icmp eq i64 %878, %668
  br i1 %699, label %700, label %717
700:
  %701 = load i64, ptr %46, align 8
  br label %702
702:
  %703 = phi i64 [ %657, %697 ], [ %701, %700 ]
  %704 = phi i64 [ %878, %697 ], [ %668, %700 ]
  %705 = load i64, ptr %40, align 8
  %706 = lshr i64 %877, 31
  %707 = and i64 %706, 8589934590
  %708 = add nsw i64 %705, %707
  %709 = add nsw i64 %708, 8
  %710 = inttoptr i64 %708 to ptr
  %711 = load i32, ptr %710, align 4
  %712 = lshr i32 %711, 1
  %713 = zext nneg i32 %712 to i64
  %714 = add nuw nsw i64 %713, 7
  %715 = lshr i64 %714, 3
  %716 = icmp eq i64 %715, 0
  br i1 %716, label %880, label %883
717:
  %718 = phi i64 [ %704, %880 ], [ %668, %698 ]
  %719 = icmp eq i64 %670, %661
  br i1 %719, label %720, label %667
720:
  store i64 0, ptr %29, align 8
  call fastcc void @7(ptr %29, i64 %0, i64 %657, i64 1)
  %721 = load i64, ptr %29, align 8
  %722 = load i64, ptr %40, align 8
  %723 = shl nsw i64 %721, 1
  %724 = add nsw i64 %722, %723
  %725 = inttoptr i64 %724 to ptr
  %726 = load i32, ptr %725, align 4
  br label %895
727:
  %728 = add i64 %685, 8
  %729 = inttoptr i64 %728 to ptr
  %730 = load i64, ptr %729, align 8
  br label %876
731:
  store i64 0, ptr %28, align 8
  %732 = load i64, ptr %46, align 8
  %733 = add nsw i64 %671, %82
  %734 = inttoptr i64 %733 to ptr
  %735 = load i32, ptr %734, align 4
  %736 = lshr i32 %735, 1
  %737 = icmp eq i32 %736, 0
  br i1 %737, label %775, label %738
738:
  %739 = zext nneg i32 %736 to i64
  %740 = and i64 %677, 3
  %741 = icmp eq i64 %740, 0
  %742 = and i32 %676, 1
  %743 = icmp ne i32 %742, 0
  %744 = and i64 %677, 254
  %745 = icmp samesign ult i64 %744, 14
  %746 = select i1 %743, i1 true, i1 %745
  %747 = insertelement <8 x i32> poison, i32 %676, i64 0
  %748 = shufflevector <8 x i32> %747, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %785
749:
  store i64 0, ptr %26, align 8
  br i1 %55, label %750, label %752
750:
  %751 = icmp slt i64 %866, %786
  br i1 %751, label %756, label %757
752:
  %753 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %26, i64 %0, i64 %866, i64 %786)
  %754 = load i64, ptr %26, align 8
  store i64 %753, ptr %59, align 8
  %755 = icmp sgt i64 %754, -1
  br i1 %755, label %757, label %756
756:
  store i64 %732, ptr %46, align 8
  br label %757
757:
  %758 = phi i64 [ %866, %756 ], [ %786, %752 ], [ %786, %750 ]
  %759 = icmp eq i64 %866, %758
  br i1 %759, label %760, label %764
760:
  %761 = load i64, ptr %46, align 8
  %762 = inttoptr i64 %761 to ptr
  store i32 %794, ptr %762, align 4
  %763 = add nsw i64 %761, 4
  store i64 %763, ptr %46, align 8
  br label %764
764:
  %765 = icmp eq i64 %788, %739
  br i1 %765, label %766, label %785
766:
  %767 = load i64, ptr %46, align 8
  %768 = load i64, ptr %40, align 8
  %769 = add nsw i64 %768, %82
  %770 = inttoptr i64 %769 to ptr
  %771 = load i32, ptr %770, align 4
  %772 = lshr i32 %771, 1
  %773 = zext nneg i32 %772 to i64
  %774 = shl nuw nsw i64 %773, 2
  br label %775
775:
  %776 = phi i64 [ %774, %766 ], [ 0, %731 ]
  %777 = phi i64 [ %767, %766 ], [ %732, %731 ]
  %778 = phi i64 [ %758, %766 ], [ 0, %731 ]
  %779 = sub nsw i64 %777, %732
  %780 = icmp eq i64 %779, %776
  br i1 %780, label %781, label %782
781:
  store i64 %732, ptr %46, align 8
  br label %868
782:
  store i64 0, ptr %28, align 8
  call fastcc void @6(ptr %28, i64 %0, i64 %732, i64 0)
  %783 = load i64, ptr %28, align 8
  %784 = shl i64 %783, 32
  br label %868
785:
  %786 = phi i64 [ 0, %738 ], [ %758, %764 ]
  %787 = phi i64 [ 0, %738 ], [ %788, %764 ]
  %788 = add nuw nsw i64 %787, 1
  %789 = load i64, ptr %40, align 8
  %790 = shl i64 %787, 2
  %791 = add i64 %666, %790
  %792 = add i64 %791, %789
  %793 = inttoptr i64 %792 to ptr
  %794 = load i32, ptr %793, align 4
  %795 = zext i32 %794 to i64
  store i64 0, ptr %27, align 8
  %796 = add i64 %789, 376
  %797 = inttoptr i64 %796 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = icmp eq i64 %798, %795
  br i1 %799, label %865, label %800
800:
  br i1 %741, label %823, label %801
801:
  br i1 %746, label %865, label %802
802:
  %803 = shl nuw nsw i64 %795, 1
  %804 = add nsw i64 %803, %789
  %805 = add i64 %804, 4
  %806 = inttoptr i64 %805 to ptr
  %807 = load i32, ptr %806, align 4
  %808 = zext i32 %807 to i64
  %809 = shl nuw nsw i64 %808, 1
  %810 = add nsw i64 %809, %789
  %811 = add nsw i64 %810, 8
  %812 = inttoptr i64 %810 to ptr
  %813 = load i32, ptr %812, align 4
  %814 = lshr i32 %813, 1
  %815 = zext nneg i32 %814 to i64
  br label %841
816:
  %817 = add nsw i64 %804, 8
  %818 = shl i64 %858, 2
  %819 = add i64 %817, %818
  %820 = inttoptr i64 %819 to ptr
  %821 = load i32, ptr %820, align 4
  %822 = zext i32 %821 to i64
  br label %860
823:
  %824 = xor i64 %795, -2960836687051489901
  %825 = zext i64 %824 to i128
  %826 = mul nuw i128 %825, %679
  %827 = lshr i128 %826, 64
  %828 = xor i128 %827, %826
  %829 = trunc i128 %828 to i64
  %830 = and i64 %829, 524272
  %831 = add nsw i64 %830, %57
  %832 = inttoptr i64 %831 to ptr
  %833 = load i64, ptr %832, align 8
  %834 = shl nuw i64 %795, 32
  %835 = or disjoint i64 %834, %677
  %836 = icmp eq i64 %833, %835
  br i1 %836, label %837, label %863
837:
  %838 = add i64 %831, 8
  %839 = inttoptr i64 %838 to ptr
  %840 = load i64, ptr %839, align 8
  br label %860
841:
  %842 = phi i64 [ 0, %802 ], [ %855, %854 ]
  %843 = shl nsw i64 %842, 2
  %844 = add nsw i64 %811, %843
  %845 = inttoptr i64 %844 to ptr
  %846 = load <8 x i32>, ptr %845, align 4
  %847 = icmp eq <8 x i32> %846, %748
  %848 = bitcast <8 x i1> %847 to i8
  %849 = icmp eq i8 %848, 0
  br i1 %849, label %854, label %850
850:
  %851 = tail call i8 @llvm.cttz.i8(i8 %848, i1 true)
  %852 = zext nneg i8 %851 to i64
  %853 = or disjoint i64 %842, %852
  br label %857
854:
  %855 = add nuw nsw i64 %842, 8
  %856 = icmp samesign ult i64 %855, %815
  br i1 %856, label %841, label %857
857:
  %858 = phi i64 [ %853, %850 ], [ %855, %854 ]
  %859 = icmp slt i64 %858, %815
  br i1 %859, label %816, label %860
860:
  %861 = phi i64 [ %677, %857 ], [ %840, %837 ], [ %822, %816 ]
  %862 = icmp eq i64 %861, 0
  br i1 %862, label %863, label %865
863:
  call fastcc void @5(ptr %27, i64 %0, i64 %677, i64 %795)
  %864 = load i64, ptr %27, align 8
  br label %865
865:
  %866 = phi i64 [ %677, %785 ], [ %861, %860 ], [ %864, %863 ], [ %677, %801 ]
  %867 = icmp eq i64 %787, 0
  br i1 %867, label %756, label %749
868:
  %869 = phi i64 [ %784, %782 ], [ %665, %781 ]
  %870 = or i64 %869, %778
  %871 = load i64, ptr %59, align 8
  %872 = icmp eq i64 %871, 0
  br i1 %872, label %873, label %876
873:
  store i64 %688, ptr %686, align 8
  %874 = add i64 %685, 8
  %875 = inttoptr i64 %874 to ptr
  store i64 %870, ptr %875, align 8
  br label %876
876:
  %877 = phi i64 [ %730, %727 ], [ %870, %873 ], [ %870, %868 ]
  %878 = and i64 %877, 4294967295
  %879 = icmp eq i64 %669, 0
  br i1 %879, label %697, label %690
880:
  %881 = shl nuw nsw i64 %713, 2
  %882 = add nsw i64 %881, %703
  store i64 %882, ptr %46, align 8
  br label %717
883:
  %884 = phi i64 [ %886, %883 ], [ %715, %702 ]
  %885 = phi i64 [ %887, %883 ], [ 0, %702 ]
  %886 = add nsw i64 %884, -1
  %887 = add nuw nsw i64 %885, 8
  %888 = shl nsw i64 %885, 2
  %889 = add nsw i64 %709, %888
  %890 = add nsw i64 %888, %703
  %891 = inttoptr i64 %889 to ptr
  %892 = load <8 x i32>, ptr %891, align 4
  %893 = inttoptr i64 %890 to ptr
  store <8 x i32> %892, ptr %893, align 4
  %894 = icmp samesign ugt i64 %884, 1
  br i1 %894, label %883, label %880
895:
  %896 = phi i32 [ %85, %632 ], [ %726, %720 ], [ %85, %639 ], [ %85, %633 ]
  %897 = phi ptr [ %84, %632 ], [ %725, %720 ], [ %84, %639 ], [ %84, %633 ]
  %898 = phi i64 [ %82, %632 ], [ %723, %720 ], [ %82, %639 ], [ %82, %633 ]
  %899 = phi i64 [ %2146, %632 ], [ %721, %720 ], [ %2146, %639 ], [ %2146, %633 ]
  store i64 0, ptr %24, align 8
  %900 = load i64, ptr %46, align 8
  %901 = lshr i32 %896, 1
  %902 = icmp eq i32 %901, 0
  br i1 %902, label %935, label %903
903:
  %904 = zext nneg i32 %901 to i64
  %905 = add i64 %898, 8
  %906 = and i32 %65, 1
  %907 = icmp ne i32 %906, 0
  %908 = and i64 %66, 254
  %909 = icmp samesign ult i64 %908, 14
  %910 = select i1 %907, i1 true, i1 %909
  %911 = insertelement <8 x i32> poison, i32 %65, i64 0
  %912 = shufflevector <8 x i32> %911, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %948
913:
  store i64 0, ptr %22, align 8
  br i1 %55, label %914, label %916
914:
  %915 = icmp slt i64 %1029, %949
  br i1 %915, label %920, label %921
916:
  %917 = load i64, ptr %59, align 8
  call fastcc void @4(ptr %22, i64 %0, i64 %1029, i64 %949)
  %918 = load i64, ptr %22, align 8
  store i64 %917, ptr %59, align 8
  %919 = icmp sgt i64 %918, -1
  br i1 %919, label %921, label %920
920:
  store i64 %900, ptr %46, align 8
  br label %921
921:
  %922 = phi i64 [ %1029, %920 ], [ %949, %916 ], [ %949, %914 ]
  %923 = icmp eq i64 %1029, %922
  br i1 %923, label %924, label %928
924:
  %925 = load i64, ptr %46, align 8
  %926 = inttoptr i64 %925 to ptr
  store i32 %957, ptr %926, align 4
  %927 = add nsw i64 %925, 4
  store i64 %927, ptr %46, align 8
  br label %928
928:
  %929 = icmp eq i64 %951, %904
  br i1 %929, label %930, label %948
930:
  %931 = load i64, ptr %46, align 8
  %932 = load i64, ptr %40, align 8
  %933 = add nsw i64 %932, %898
  %934 = inttoptr i64 %933 to ptr
  br label %935
935:
  %936 = phi ptr [ %934, %930 ], [ %897, %895 ]
  %937 = phi i64 [ %931, %930 ], [ %900, %895 ]
  %938 = phi i64 [ %922, %930 ], [ 0, %895 ]
  %939 = sub nsw i64 %937, %900
  %940 = load i32, ptr %936, align 4
  %941 = lshr i32 %940, 1
  %942 = zext nneg i32 %941 to i64
  %943 = shl nuw nsw i64 %942, 2
  %944 = icmp eq i64 %939, %943
  br i1 %944, label %945, label %946
945:
  store i64 %900, ptr %46, align 8
  br label %1031
946:
  store i64 0, ptr %24, align 8
  call fastcc void @6(ptr %24, i64 %0, i64 %900, i64 0)
  %947 = load i64, ptr %24, align 8
  br label %1031
948:
  %949 = phi i64 [ 0, %903 ], [ %922, %928 ]
  %950 = phi i64 [ 0, %903 ], [ %951, %928 ]
  %951 = add nuw nsw i64 %950, 1
  %952 = load i64, ptr %40, align 8
  %953 = shl i64 %950, 2
  %954 = add i64 %905, %953
  %955 = add i64 %954, %952
  %956 = inttoptr i64 %955 to ptr
  %957 = load i32, ptr %956, align 4
  %958 = zext i32 %957 to i64
  store i64 0, ptr %23, align 8
  %959 = add i64 %952, 376
  %960 = inttoptr i64 %959 to ptr
  %961 = load i64, ptr %960, align 8
  %962 = icmp eq i64 %961, %958
  br i1 %962, label %1028, label %1003
963:
  br i1 %910, label %1028, label %964
964:
  %965 = shl nuw nsw i64 %958, 1
  %966 = add nsw i64 %965, %952
  %967 = add i64 %966, 4
  %968 = inttoptr i64 %967 to ptr
  %969 = load i32, ptr %968, align 4
  %970 = zext i32 %969 to i64
  %971 = shl nuw nsw i64 %970, 1
  %972 = add nsw i64 %971, %952
  %973 = add nsw i64 %972, 8
  %974 = inttoptr i64 %972 to ptr
  %975 = load i32, ptr %974, align 4
  %976 = lshr i32 %975, 1
  %977 = zext nneg i32 %976 to i64
  br label %1004
978:
  %979 = add nsw i64 %966, 8
  %980 = shl i64 %1021, 2
  %981 = add i64 %979, %980
  %982 = inttoptr i64 %981 to ptr
  %983 = load i32, ptr %982, align 4
  %984 = zext i32 %983 to i64
  br label %1023
985:
  %986 = xor i64 %958, -2960836687051489901
  %987 = zext i64 %986 to i128
  %988 = mul nuw i128 %987, %101
  %989 = lshr i128 %988, 64
  %990 = xor i128 %989, %988
  %991 = trunc i128 %990 to i64
  %992 = and i64 %991, 524272
  %993 = add nsw i64 %992, %57
  %994 = inttoptr i64 %993 to ptr
  %995 = load i64, ptr %994, align 8
  %996 = shl nuw i64 %958, 32
  %997 = or disjoint i64 %996, %66
  %998 = icmp eq i64 %995, %997
  br i1 %998, label %999, label %1026
999:
  %1000 = add i64 %993, 8
  %1001 = inttoptr i64 %1000 to ptr
  %1002 = load i64, ptr %1001, align 8
  br label %1023
1003:
  br i1 %68, label %985, label %963
1004:
  %1005 = phi i64 [ 0, %964 ], [ %1018, %1017 ]
  %1006 = shl nsw i64 %1005, 2
  %1007 = add nsw i64 %973, %1006
  %1008 = inttoptr i64 %1007 to ptr
  %1009 = load <8 x i32>, ptr %1008, align 4
  %1010 = icmp eq <8 x i32> %1009, %912
  %1011 = bitcast <8 x i1> %1010 to i8
  %1012 = icmp eq i8 %1011, 0
  br i1 %1012, label %1017, label %1013
1013:
  %1014 = tail call i8 @llvm.cttz.i8(i8 %1011, i1 true)
  %1015 = zext nneg i8 %1014 to i64
  %1016 = or disjoint i64 %1005, %1015
  br label %1020
1017:
  %1018 = add nuw nsw i64 %1005, 8
  %1019 = icmp samesign ult i64 %1018, %977
  br i1 %1019, label %1004, label %1020
1020:
  %1021 = phi i64 [ %1016, %1013 ], [ %1018, %1017 ]
  %1022 = icmp slt i64 %1021, %977
  br i1 %1022, label %978, label %1023
1023:
  %1024 = phi i64 [ %66, %1020 ], [ %1002, %999 ], [ %984, %978 ]
  %1025 = icmp eq i64 %1024, 0
  br i1 %1025, label %1026, label %1028
1026:
  call fastcc void @5(ptr %23, i64 %0, i64 %66, i64 %958)
  %1027 = load i64, ptr %23, align 8
  br label %1028
1028:
  %1029 = phi i64 [ %66, %948 ], [ %1024, %1023 ], [ %1027, %1026 ], [ %66, %963 ]
  %1030 = icmp eq i64 %950, 0
  br i1 %1030, label %920, label %913
1031:
  %1032 = phi i64 [ %947, %946 ], [ %899, %945 ]
  %1033 = shl i64 %1032, 32
  %1034 = or i64 %1033, %938
  %1035 = load i64, ptr %59, align 8
  %1036 = icmp eq i64 %1035, 0
  br i1 %1036, label %1127, label %2164
1037:
  br i1 %68, label %1067, label %1038
1038:
  %1039 = and i32 %65, 1
  %1040 = icmp ne i32 %1039, 0
  %1041 = and i64 %66, 254
  %1042 = icmp samesign ult i64 %1041, 14
  %1043 = select i1 %1040, i1 true, i1 %1042
  br i1 %1043, label %1111, label %1044
1044:
  %1045 = shl nuw nsw i64 %92, 1
  %1046 = add nsw i64 %1045, %2156
  %1047 = add i64 %1046, 4
  %1048 = inttoptr i64 %1047 to ptr
  %1049 = load i32, ptr %1048, align 4
  %1050 = zext i32 %1049 to i64
  %1051 = shl nuw nsw i64 %1050, 1
  %1052 = add nsw i64 %1051, %2156
  %1053 = add nsw i64 %1052, 8
  %1054 = inttoptr i64 %1052 to ptr
  %1055 = load i32, ptr %1054, align 4
  %1056 = lshr i32 %1055, 1
  %1057 = zext nneg i32 %1056 to i64
  %1058 = insertelement <8 x i32> poison, i32 %65, i64 0
  %1059 = shufflevector <8 x i32> %1058, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1087
1060:
  %1061 = add nsw i64 %1046, 8
  %1062 = shl i64 %1104, 2
  %1063 = add i64 %1061, %1062
  %1064 = inttoptr i64 %1063 to ptr
  %1065 = load i32, ptr %1064, align 4
  %1066 = zext i32 %1065 to i64
  br label %1106
1067:
  %1068 = xor i64 %66, -7046029254386353131
  %1069 = xor i64 %92, -2960836687051489901
  %1070 = zext i64 %1068 to i128
  %1071 = zext i64 %1069 to i128
  %1072 = mul nuw i128 %1071, %1070
  %1073 = lshr i128 %1072, 64
  %1074 = xor i128 %1073, %1072
  %1075 = trunc i128 %1074 to i64
  %1076 = and i64 %1075, 524272
  %1077 = add nsw i64 %1076, %57
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load i64, ptr %1078, align 8
  %1080 = shl nuw i64 %92, 32
  %1081 = or disjoint i64 %1080, %66
  %1082 = icmp eq i64 %1079, %1081
  br i1 %1082, label %1083, label %1109
1083:
  %1084 = add i64 %1077, 8
  %1085 = inttoptr i64 %1084 to ptr
  %1086 = load i64, ptr %1085, align 8
  br label %1106
1087:
  %1088 = phi i64 [ 0, %1044 ], [ %1101, %1100 ]
  %1089 = shl nsw i64 %1088, 2
  %1090 = add nsw i64 %1053, %1089
  %1091 = inttoptr i64 %1090 to ptr
  %1092 = load <8 x i32>, ptr %1091, align 4
  %1093 = icmp eq <8 x i32> %1092, %1059
  %1094 = bitcast <8 x i1> %1093 to i8
  %1095 = icmp eq i8 %1094, 0
  br i1 %1095, label %1100, label %1096
1096:
  %1097 = tail call i8 @llvm.cttz.i8(i8 %1094, i1 true)
  %1098 = zext nneg i8 %1097 to i64
  %1099 = or disjoint i64 %1088, %1098
  br label %1103
1100:
  %1101 = add nuw nsw i64 %1088, 8
  %1102 = icmp samesign ult i64 %1101, %1057
  br i1 %1102, label %1087, label %1103
1103:
  %1104 = phi i64 [ %1099, %1096 ], [ %1101, %1100 ]
  %1105 = icmp slt i64 %1104, %1057
  br i1 %1105, label %1060, label %1106
1106:
  %1107 = phi i64 [ %66, %1103 ], [ %1086, %1083 ], [ %1066, %1060 ]
  %1108 = icmp eq i64 %1107, 0
  br i1 %1108, label %1109, label %1111
1109:
  call fastcc void @5(ptr %38, i64 %0, i64 %66, i64 %92)
  %1110 = load i64, ptr %38, align 8
  br label %1111
1111:
  %1112 = phi i64 [ %66, %88 ], [ %1107, %1106 ], [ %1110, %1109 ], [ %66, %1038 ]
  %1113 = shl i64 %2146, 32
  %1114 = or i64 %1112, %1113
  br label %2164
1115:
  %1116 = phi i64 [ %66, %343 ], [ %421, %420 ], [ %424, %423 ], [ %66, %354 ]
  %1117 = shl nsw i64 %345, 2
  %1118 = add nsw i64 %1117, %176
  store i64 %1118, ptr %46, align 8
  store i64 0, ptr %37, align 8
  call fastcc void @6(ptr %37, i64 %0, i64 %176, i64 0)
  %1119 = load i64, ptr %37, align 8
  %1120 = shl i64 %1119, 32
  %1121 = or i64 %1120, %1116
  %1122 = load i64, ptr %59, align 8
  %1123 = icmp eq i64 %1122, 0
  br i1 %1123, label %1124, label %2164
1124:
  store i64 %112, ptr %109, align 8
  %1125 = add i64 %108, 8
  %1126 = inttoptr i64 %1125 to ptr
  store i64 %1121, ptr %1126, align 8
  br label %2164
1127:
  store i64 %112, ptr %109, align 8
  %1128 = add i64 %108, 8
  %1129 = inttoptr i64 %1128 to ptr
  store i64 %1034, ptr %1129, align 8
  br label %2164
1130:
  %1131 = load i64, ptr %46, align 8
  br label %1132
1132:
  %1133 = phi i64 [ %47, %4 ], [ %1131, %1130 ]
  %1134 = phi i64 [ %44, %4 ], [ %2143, %1130 ]
  %1135 = sub i64 %1133, %47
  %1136 = add nuw i64 %1135, 3
  %1137 = lshr i64 %1136, 2
  %1138 = icmp slt i64 %1135, 1
  %1139 = icmp eq i64 %1137, 0
  %1140 = select i1 %1138, i1 true, i1 %1139
  br i1 %1140, label %2198, label %1141
1141:
  %1142 = add nsw i64 %0, 36471296
  %1143 = icmp eq i64 %3, 0
  %1144 = add nsw i64 %0, 35947008
  %1145 = add i64 %0, 40
  %1146 = inttoptr i64 %1145 to ptr
  br label %2170
1147:
  %1148 = add nsw i64 %2186, 8
  %1149 = inttoptr i64 %1148 to ptr
  %1150 = load i32, ptr %1149, align 4
  %1151 = zext i32 %1150 to i64
  store i64 0, ptr %21, align 8
  %1152 = add i64 %2184, 376
  %1153 = inttoptr i64 %1152 to ptr
  %1154 = load i64, ptr %1153, align 8
  %1155 = icmp eq i64 %1154, %1151
  br i1 %1155, label %2123, label %2047
1156:
  %1157 = or i64 %2171, 1
  %1158 = xor i64 %2183, -7046029254386353131
  %1159 = xor i64 %1157, -2960836687051489901
  %1160 = zext i64 %1158 to i128
  %1161 = zext i64 %1159 to i128
  %1162 = mul nuw i128 %1160, %1161
  %1163 = lshr i128 %1162, 64
  %1164 = xor i128 %1163, %1162
  %1165 = trunc i128 %1164 to i64
  %1166 = and i64 %1165, 262128
  %1167 = add nsw i64 %1166, %1142
  %1168 = inttoptr i64 %1167 to ptr
  %1169 = load i64, ptr %1168, align 8
  %1170 = shl i64 %1157, 32
  %1171 = or disjoint i64 %1170, %2183
  %1172 = icmp eq i64 %1169, %1171
  br i1 %1172, label %1173, label %1177
1173:
  %1174 = add i64 %1167, 8
  %1175 = inttoptr i64 %1174 to ptr
  %1176 = load i64, ptr %1175, align 8
  br label %2191
1177:
  br i1 %1143, label %1178, label %1183
1178:
  %1179 = add i64 %2184, 424
  %1180 = inttoptr i64 %1179 to ptr
  %1181 = load i64, ptr %1180, align 8
  %1182 = icmp ne i64 %1181, 0
  br label %1183
1183:
  %1184 = phi i1 [ %1182, %1178 ], [ false, %1177 ]
  %1185 = and i64 %2183, 7
  %1186 = icmp eq i64 %1185, 4
  br i1 %1186, label %1187, label %1640
1187:
  %1188 = shl nuw nsw i64 %2183, 1
  %1189 = add nsw i64 %1188, %2184
  %1190 = inttoptr i64 %1189 to ptr
  %1191 = load i32, ptr %1190, align 4
  %1192 = lshr i32 %1191, 1
  %1193 = icmp eq i32 %1192, 0
  br i1 %1193, label %1640, label %1194
1194:
  %1195 = zext nneg i32 %1192 to i64
  %1196 = add i64 %1189, 4
  %1197 = inttoptr i64 %1196 to ptr
  %1198 = load i32, ptr %1197, align 4
  %1199 = zext i32 %1198 to i64
  %1200 = shl nuw nsw i64 %1199, 1
  %1201 = shl nuw nsw i64 %1195, 2
  %1202 = add i64 %2184, 4
  %1203 = add i64 %1201, %1202
  %1204 = add i64 %1203, %1200
  %1205 = inttoptr i64 %1204 to ptr
  %1206 = load i32, ptr %1205, align 4
  %1207 = and i32 %1206, 3
  %1208 = icmp eq i32 %1207, 0
  %1209 = select i1 %1208, i1 true, i1 %1184
  br i1 %1209, label %1640, label %1210
1210:
  store i64 0, ptr %20, align 8
  %1211 = add i64 %1202, %1188
  %1212 = inttoptr i64 %1211 to ptr
  %1213 = load i32, ptr %1212, align 4
  %1214 = zext i32 %1213 to i64
  %1215 = xor i64 %1214, -7046029254386353131
  %1216 = xor i64 %2171, -2960836687051489901
  %1217 = zext i64 %1215 to i128
  %1218 = zext i64 %1216 to i128
  %1219 = mul nuw i128 %1217, %1218
  %1220 = lshr i128 %1219, 64
  %1221 = xor i128 %1220, %1219
  %1222 = trunc i128 %1221 to i64
  %1223 = and i64 %1222, 262128
  %1224 = add nsw i64 %1223, %1142
  %1225 = inttoptr i64 %1224 to ptr
  %1226 = load i64, ptr %1225, align 8
  %1227 = shl i64 %2171, 32
  %1228 = or disjoint i64 %1227, %1214
  %1229 = icmp eq i64 %1226, %1228
  br i1 %1229, label %1432, label %1436
1230:
  %1231 = load i64, ptr %40, align 8
  %1232 = shl i64 %1580, 1
  %1233 = and i64 %1232, 8589934590
  %1234 = load i64, ptr %46, align 8
  %1235 = lshr i64 %1580, 31
  %1236 = and i64 %1235, 8589934590
  %1237 = add nsw i64 %1231, %1236
  %1238 = inttoptr i64 %1237 to ptr
  %1239 = load i32, ptr %1238, align 4
  %1240 = lshr i32 %1239, 1
  %1241 = zext nneg i32 %1240 to i64
  %1242 = add nsw i64 %1237, 8
  %1243 = add nuw nsw i64 %1241, 7
  %1244 = lshr i64 %1243, 3
  %1245 = icmp eq i64 %1244, 0
  br i1 %1245, label %1583, label %1598
1246:
  %1247 = phi i64 [ 0, %1249 ], [ %1396, %1388 ]
  %1248 = icmp eq i64 %1613, %1593
  br i1 %1248, label %1398, label %1610
1249:
  %1250 = icmp slt i64 %1611, 1
  br i1 %1250, label %1246, label %1251
1251:
  %1252 = add i64 %1595, %1614
  %1253 = inttoptr i64 %1252 to ptr
  br label %1616
1254:
  %1255 = add i64 %1629, 4
  %1256 = inttoptr i64 %1255 to ptr
  %1257 = load i32, ptr %1256, align 4
  %1258 = zext i32 %1257 to i64
  %1259 = shl nuw nsw i64 %1258, 1
  %1260 = shl i64 %1303, 2
  %1261 = add i64 %1627, 8
  %1262 = add i64 %1261, %1260
  %1263 = add i64 %1262, %1259
  %1264 = inttoptr i64 %1263 to ptr
  %1265 = load i32, ptr %1264, align 4
  br label %1266
1266:
  %1267 = phi i32 [ %1265, %1254 ], [ %1626, %1302 ]
  %1268 = zext i32 %1267 to i64
  %1269 = add i64 %1596, %1627
  %1270 = inttoptr i64 %1269 to ptr
  %1271 = load i32, ptr %1270, align 4
  %1272 = zext i32 %1271 to i64
  store i64 0, ptr %16, align 8
  call fastcc void @2(ptr %16, i64 %0, i64 %1272, i64 %1268)
  %1273 = load i64, ptr %16, align 8
  %1274 = tail call i64 @llvm.smax.i64(i64 %1273, i64 0)
  %1275 = load i64, ptr %40, align 8
  %1276 = shl i64 %1274, 2
  %1277 = add i64 %1597, %1275
  %1278 = add i64 %1277, %1276
  %1279 = inttoptr i64 %1278 to ptr
  %1280 = load i32, ptr %1279, align 4
  %1281 = zext i32 %1280 to i64
  store i64 0, ptr %15, align 8
  %1282 = add i64 %1275, 376
  %1283 = inttoptr i64 %1282 to ptr
  %1284 = load i64, ptr %1283, align 8
  %1285 = icmp eq i64 %1284, %1625
  br i1 %1285, label %1637, label %1305
1286:
  %1287 = phi i64 [ 0, %1616 ], [ %1300, %1299 ]
  %1288 = shl nsw i64 %1287, 2
  %1289 = add nsw i64 %1630, %1288
  %1290 = inttoptr i64 %1289 to ptr
  %1291 = load <8 x i32>, ptr %1290, align 4
  %1292 = icmp eq <8 x i32> %1291, %1636
  %1293 = bitcast <8 x i1> %1292 to i8
  %1294 = icmp eq i8 %1293, 0
  br i1 %1294, label %1299, label %1295
1295:
  %1296 = tail call i8 @llvm.cttz.i8(i8 %1293, i1 true)
  %1297 = zext nneg i8 %1296 to i64
  %1298 = or disjoint i64 %1287, %1297
  br label %1302
1299:
  %1300 = add nuw nsw i64 %1287, 8
  %1301 = icmp samesign ult i64 %1300, %1634
  br i1 %1301, label %1286, label %1302
1302:
  %1303 = phi i64 [ %1298, %1295 ], [ %1300, %1299 ]
  %1304 = icmp slt i64 %1303, %1634
  br i1 %1304, label %1254, label %1266
1305:
  %1306 = and i64 %1281, 3
  %1307 = icmp eq i64 %1306, 0
  br i1 %1307, label %1336, label %1308
1308:
  %1309 = and i32 %1280, 1
  %1310 = icmp ne i32 %1309, 0
  %1311 = and i64 %1281, 254
  %1312 = icmp samesign ult i64 %1311, 14
  %1313 = select i1 %1310, i1 true, i1 %1312
  br i1 %1313, label %1637, label %1314
1314:
  %1315 = add nsw i64 %1275, %1628
  %1316 = add i64 %1315, 4
  %1317 = inttoptr i64 %1316 to ptr
  %1318 = load i32, ptr %1317, align 4
  %1319 = zext i32 %1318 to i64
  %1320 = shl nuw nsw i64 %1319, 1
  %1321 = add nsw i64 %1320, %1275
  %1322 = add nsw i64 %1321, 8
  %1323 = inttoptr i64 %1321 to ptr
  %1324 = load i32, ptr %1323, align 4
  %1325 = lshr i32 %1324, 1
  %1326 = zext nneg i32 %1325 to i64
  %1327 = insertelement <8 x i32> poison, i32 %1280, i64 0
  %1328 = shufflevector <8 x i32> %1327, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1356
1329:
  %1330 = add nsw i64 %1315, 8
  %1331 = shl i64 %1373, 2
  %1332 = add i64 %1330, %1331
  %1333 = inttoptr i64 %1332 to ptr
  %1334 = load i32, ptr %1333, align 4
  %1335 = zext i32 %1334 to i64
  br label %1375
1336:
  %1337 = xor i64 %1281, -7046029254386353131
  %1338 = xor i64 %1625, -2960836687051489901
  %1339 = zext i64 %1337 to i128
  %1340 = zext i64 %1338 to i128
  %1341 = mul nuw i128 %1339, %1340
  %1342 = lshr i128 %1341, 64
  %1343 = xor i128 %1342, %1341
  %1344 = trunc i128 %1343 to i64
  %1345 = and i64 %1344, 524272
  %1346 = add nsw i64 %1345, %1144
  %1347 = inttoptr i64 %1346 to ptr
  %1348 = load i64, ptr %1347, align 8
  %1349 = shl nuw i64 %1625, 32
  %1350 = or disjoint i64 %1349, %1281
  %1351 = icmp eq i64 %1348, %1350
  br i1 %1351, label %1352, label %1378
1352:
  %1353 = add i64 %1346, 8
  %1354 = inttoptr i64 %1353 to ptr
  %1355 = load i64, ptr %1354, align 8
  br label %1375
1356:
  %1357 = phi i64 [ 0, %1314 ], [ %1370, %1369 ]
  %1358 = shl nsw i64 %1357, 2
  %1359 = add nsw i64 %1322, %1358
  %1360 = inttoptr i64 %1359 to ptr
  %1361 = load <8 x i32>, ptr %1360, align 4
  %1362 = icmp eq <8 x i32> %1361, %1328
  %1363 = bitcast <8 x i1> %1362 to i8
  %1364 = icmp eq i8 %1363, 0
  br i1 %1364, label %1369, label %1365
1365:
  %1366 = tail call i8 @llvm.cttz.i8(i8 %1363, i1 true)
  %1367 = zext nneg i8 %1366 to i64
  %1368 = or disjoint i64 %1357, %1367
  br label %1372
1369:
  %1370 = add nuw nsw i64 %1357, 8
  %1371 = icmp samesign ult i64 %1370, %1326
  br i1 %1371, label %1356, label %1372
1372:
  %1373 = phi i64 [ %1368, %1365 ], [ %1370, %1369 ]
  %1374 = icmp slt i64 %1373, %1326
  br i1 %1374, label %1329, label %1375
1375:
  %1376 = phi i64 [ %1281, %1372 ], [ %1355, %1352 ], [ %1335, %1329 ]
  %1377 = icmp eq i64 %1376, 0
  br i1 %1377, label %1378, label %1637
1378:
  call fastcc void @5(ptr %15, i64 %0, i64 %1281, i64 %1625)
  %1379 = load i64, ptr %15, align 8
  br label %1637
1380:
  store i64 0, ptr %14, align 8
  br i1 %1143, label %1381, label %1383
1381:
  %1382 = icmp slt i64 %1638, %1617
  br i1 %1382, label %1387, label %1388
1383:
  %1384 = load i64, ptr %1146, align 8
  call fastcc void @4(ptr %14, i64 %0, i64 %1638, i64 %1617)
  %1385 = load i64, ptr %14, align 8
  store i64 %1384, ptr %1146, align 8
  %1386 = icmp sgt i64 %1385, -1
  br i1 %1386, label %1388, label %1387
1387:
  br label %1388
1388:
  %1389 = phi i64 [ 0, %1387 ], [ %1618, %1383 ], [ %1618, %1381 ]
  %1390 = phi i64 [ %1638, %1387 ], [ %1617, %1383 ], [ %1617, %1381 ]
  %1391 = shl i64 %1389, 2
  %1392 = add i64 %1391, %1234
  %1393 = inttoptr i64 %1392 to ptr
  store i32 %1624, ptr %1393, align 4
  %1394 = icmp eq i64 %1638, %1390
  %1395 = zext i1 %1394 to i64
  %1396 = add nsw i64 %1389, %1395
  %1397 = icmp eq i64 %1620, %1611
  br i1 %1397, label %1246, label %1616
1398:
  %1399 = phi i64 [ 1, %1610 ], [ %1247, %1246 ]
  %1400 = load i64, ptr %40, align 8
  br label %1401
1401:
  %1402 = phi i64 [ %1586, %1583 ], [ %1400, %1398 ]
  %1403 = phi i64 [ %1241, %1583 ], [ %1399, %1398 ]
  %1404 = inttoptr i64 %1234 to ptr
  %1405 = load i32, ptr %1404, align 4
  %1406 = zext i32 %1405 to i64
  store i64 0, ptr %13, align 8
  %1407 = add i64 %1402, 376
  %1408 = inttoptr i64 %1407 to ptr
  %1409 = load i64, ptr %1408, align 8
  %1410 = icmp eq i64 %1409, %1406
  br i1 %1410, label %2127, label %1411
1411:
  %1412 = xor i64 %1406, -2960836687051489901
  %1413 = zext i64 %1412 to i128
  %1414 = mul nuw i128 %1413, %1160
  %1415 = lshr i128 %1414, 64
  %1416 = xor i128 %1415, %1414
  %1417 = trunc i128 %1416 to i64
  %1418 = and i64 %1417, 524272
  %1419 = add nsw i64 %1418, %1144
  %1420 = inttoptr i64 %1419 to ptr
  %1421 = load i64, ptr %1420, align 8
  %1422 = shl nuw i64 %1406, 32
  %1423 = or disjoint i64 %1422, %2183
  %1424 = icmp eq i64 %1421, %1423
  br i1 %1424, label %1425, label %1430
1425:
  %1426 = add i64 %1419, 8
  %1427 = inttoptr i64 %1426 to ptr
  %1428 = load i64, ptr %1427, align 8
  %1429 = icmp eq i64 %1428, 0
  br i1 %1429, label %1430, label %2127
1430:
  call fastcc void @5(ptr %13, i64 %0, i64 %2183, i64 %1406)
  %1431 = load i64, ptr %13, align 8
  br label %2127
1432:
  %1433 = add i64 %1224, 8
  %1434 = inttoptr i64 %1433 to ptr
  %1435 = load i64, ptr %1434, align 8
  br label %1579
1436:
  store i64 0, ptr %19, align 8
  %1437 = load i64, ptr %46, align 8
  %1438 = lshr i32 %2188, 1
  %1439 = icmp eq i32 %1438, 0
  br i1 %1439, label %1478, label %1440
1440:
  %1441 = zext nneg i32 %1438 to i64
  %1442 = add i64 %2185, 8
  %1443 = and i64 %1214, 3
  %1444 = icmp eq i64 %1443, 0
  %1445 = and i32 %1213, 1
  %1446 = icmp ne i32 %1445, 0
  %1447 = and i64 %1214, 254
  %1448 = icmp samesign ult i64 %1447, 14
  %1449 = select i1 %1446, i1 true, i1 %1448
  %1450 = insertelement <8 x i32> poison, i32 %1213, i64 0
  %1451 = shufflevector <8 x i32> %1450, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1488
1452:
  store i64 0, ptr %17, align 8
  br i1 %1143, label %1453, label %1455
1453:
  %1454 = icmp slt i64 %1569, %1489
  br i1 %1454, label %1459, label %1460
1455:
  %1456 = load i64, ptr %1146, align 8
  call fastcc void @4(ptr %17, i64 %0, i64 %1569, i64 %1489)
  %1457 = load i64, ptr %17, align 8
  store i64 %1456, ptr %1146, align 8
  %1458 = icmp sgt i64 %1457, -1
  br i1 %1458, label %1460, label %1459
1459:
  store i64 %1437, ptr %46, align 8
  br label %1460
1460:
  %1461 = phi i64 [ %1569, %1459 ], [ %1489, %1455 ], [ %1489, %1453 ]
  %1462 = icmp eq i64 %1569, %1461
  br i1 %1462, label %1463, label %1467
1463:
  %1464 = load i64, ptr %46, align 8
  %1465 = inttoptr i64 %1464 to ptr
  store i32 %1497, ptr %1465, align 4
  %1466 = add nsw i64 %1464, 4
  store i64 %1466, ptr %46, align 8
  br label %1467
1467:
  %1468 = icmp eq i64 %1491, %1441
  br i1 %1468, label %1469, label %1488
1469:
  %1470 = load i64, ptr %46, align 8
  %1471 = load i64, ptr %40, align 8
  %1472 = add nsw i64 %1471, %2185
  %1473 = inttoptr i64 %1472 to ptr
  %1474 = load i32, ptr %1473, align 4
  %1475 = lshr i32 %1474, 1
  %1476 = zext nneg i32 %1475 to i64
  %1477 = shl nuw nsw i64 %1476, 2
  br label %1478
1478:
  %1479 = phi i64 [ %1477, %1469 ], [ 0, %1436 ]
  %1480 = phi i64 [ %1470, %1469 ], [ %1437, %1436 ]
  %1481 = phi i64 [ %1461, %1469 ], [ 0, %1436 ]
  %1482 = sub nsw i64 %1480, %1437
  %1483 = icmp eq i64 %1482, %1479
  br i1 %1483, label %1484, label %1485
1484:
  store i64 %1437, ptr %46, align 8
  br label %1571
1485:
  store i64 0, ptr %19, align 8
  call fastcc void @6(ptr %19, i64 %0, i64 %1437, i64 0)
  %1486 = load i64, ptr %19, align 8
  %1487 = shl i64 %1486, 32
  br label %1571
1488:
  %1489 = phi i64 [ 0, %1440 ], [ %1461, %1467 ]
  %1490 = phi i64 [ 0, %1440 ], [ %1491, %1467 ]
  %1491 = add nuw nsw i64 %1490, 1
  %1492 = load i64, ptr %40, align 8
  %1493 = shl i64 %1490, 2
  %1494 = add i64 %1442, %1493
  %1495 = add i64 %1494, %1492
  %1496 = inttoptr i64 %1495 to ptr
  %1497 = load i32, ptr %1496, align 4
  %1498 = zext i32 %1497 to i64
  store i64 0, ptr %18, align 8
  %1499 = add i64 %1492, 376
  %1500 = inttoptr i64 %1499 to ptr
  %1501 = load i64, ptr %1500, align 8
  %1502 = icmp eq i64 %1501, %1498
  br i1 %1502, label %1568, label %1503
1503:
  br i1 %1444, label %1526, label %1504
1504:
  br i1 %1449, label %1568, label %1505
1505:
  %1506 = shl nuw nsw i64 %1498, 1
  %1507 = add nsw i64 %1506, %1492
  %1508 = add i64 %1507, 4
  %1509 = inttoptr i64 %1508 to ptr
  %1510 = load i32, ptr %1509, align 4
  %1511 = zext i32 %1510 to i64
  %1512 = shl nuw nsw i64 %1511, 1
  %1513 = add nsw i64 %1512, %1492
  %1514 = add nsw i64 %1513, 8
  %1515 = inttoptr i64 %1513 to ptr
  %1516 = load i32, ptr %1515, align 4
  %1517 = lshr i32 %1516, 1
  %1518 = zext nneg i32 %1517 to i64
  br label %1544
1519:
  %1520 = add nsw i64 %1507, 8
  %1521 = shl i64 %1561, 2
  %1522 = add i64 %1520, %1521
  %1523 = inttoptr i64 %1522 to ptr
  %1524 = load i32, ptr %1523, align 4
  %1525 = zext i32 %1524 to i64
  br label %1563
1526:
  %1527 = xor i64 %1498, -2960836687051489901
  %1528 = zext i64 %1527 to i128
  %1529 = mul nuw i128 %1528, %1217
  %1530 = lshr i128 %1529, 64
  %1531 = xor i128 %1530, %1529
  %1532 = trunc i128 %1531 to i64
  %1533 = and i64 %1532, 524272
  %1534 = add nsw i64 %1533, %1144
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = load i64, ptr %1535, align 8
  %1537 = shl nuw i64 %1498, 32
  %1538 = or disjoint i64 %1537, %1214
  %1539 = icmp eq i64 %1536, %1538
  br i1 %1539, label %1540, label %1566
1540:
  %1541 = add i64 %1534, 8
  %1542 = inttoptr i64 %1541 to ptr
  %1543 = load i64, ptr %1542, align 8
  br label %1563
1544:
  %1545 = phi i64 [ 0, %1505 ], [ %1558, %1557 ]
  %1546 = shl nsw i64 %1545, 2
  %1547 = add nsw i64 %1514, %1546
  %1548 = inttoptr i64 %1547 to ptr
  %1549 = load <8 x i32>, ptr %1548, align 4
  %1550 = icmp eq <8 x i32> %1549, %1451
  %1551 = bitcast <8 x i1> %1550 to i8
  %1552 = icmp eq i8 %1551, 0
  br i1 %1552, label %1557, label %1553
1553:
  %1554 = tail call i8 @llvm.cttz.i8(i8 %1551, i1 true)
  %1555 = zext nneg i8 %1554 to i64
  %1556 = or disjoint i64 %1545, %1555
  br label %1560
1557:
  %1558 = add nuw nsw i64 %1545, 8
  %1559 = icmp samesign ult i64 %1558, %1518
  br i1 %1559, label %1544, label %1560
1560:
  %1561 = phi i64 [ %1556, %1553 ], [ %1558, %1557 ]
  %1562 = icmp slt i64 %1561, %1518
  br i1 %1562, label %1519, label %1563
1563:
  %1564 = phi i64 [ %1214, %1560 ], [ %1543, %1540 ], [ %1525, %1519 ]
  %1565 = icmp eq i64 %1564, 0
  br i1 %1565, label %1566, label %1568
1566:
  call fastcc void @5(ptr %18, i64 %0, i64 %1214, i64 %1498)
  %1567 = load i64, ptr %18, align 8
  br label %1568
1568:
  %1569 = phi i64 [ %1214, %1488 ], [ %1564, %1563 ], [ %1567, %1566 ], [ %1214, %1504 ]
  %1570 = icmp eq i64 %1490, 0
  br i1 %1570, label %1459, label %1452
1571:
  %1572 = phi i64 [ %1487, %1485 ], [ %1227, %1484 ]
  %1573 = load i64, ptr %1146, align 8
  %1574 = icmp eq i64 %1573, 0
  br i1 %1574, label %1575, label %2191
1575:
  %1576 = or i64 %1572, %1481
  store i64 %1228, ptr %1225, align 8
  %1577 = add i64 %1224, 8
  %1578 = inttoptr i64 %1577 to ptr
  store i64 %1576, ptr %1578, align 8
  br label %1579
1579:
  %1580 = phi i64 [ %1576, %1575 ], [ %1435, %1432 ]
  %1581 = load i64, ptr %1146, align 8
  %1582 = icmp eq i64 %1581, 0
  br i1 %1582, label %1230, label %2191
1583:
  %1584 = shl nuw nsw i64 %1241, 2
  %1585 = add nsw i64 %1584, %1234
  store i64 %1585, ptr %46, align 8
  %1586 = load i64, ptr %40, align 8
  %1587 = add nsw i64 %1586, %1188
  %1588 = inttoptr i64 %1587 to ptr
  %1589 = load i32, ptr %1588, align 4
  %1590 = lshr i32 %1589, 1
  %1591 = icmp eq i32 %1590, 0
  br i1 %1591, label %1401, label %1592
1592:
  %1593 = zext nneg i32 %1590 to i64
  %1594 = add nuw nsw i64 %1233, 8
  %1595 = add i64 %1594, %1231
  %1596 = or disjoint i64 %1188, 4
  %1597 = add nuw nsw i64 %1188, 8
  br label %1610
1598:
  %1599 = phi i64 [ %1601, %1598 ], [ %1244, %1230 ]
  %1600 = phi i64 [ %1602, %1598 ], [ 0, %1230 ]
  %1601 = add nsw i64 %1599, -1
  %1602 = add nuw nsw i64 %1600, 8
  %1603 = shl nsw i64 %1600, 2
  %1604 = add nsw i64 %1242, %1603
  %1605 = add nsw i64 %1603, %1234
  %1606 = inttoptr i64 %1604 to ptr
  %1607 = load <8 x i32>, ptr %1606, align 4
  %1608 = inttoptr i64 %1605 to ptr
  store <8 x i32> %1607, ptr %1608, align 4
  %1609 = icmp samesign ugt i64 %1599, 1
  br i1 %1609, label %1598, label %1583
1610:
  %1611 = phi i64 [ %1241, %1592 ], [ %1247, %1246 ]
  %1612 = phi i64 [ 0, %1592 ], [ %1613, %1246 ]
  %1613 = add nuw nsw i64 %1612, 1
  %1614 = shl i64 %1612, 2
  %1615 = icmp eq i64 %1611, 1
  br i1 %1615, label %1398, label %1249
1616:
  %1617 = phi i64 [ 0, %1251 ], [ %1390, %1388 ]
  %1618 = phi i64 [ 0, %1251 ], [ %1396, %1388 ]
  %1619 = phi i64 [ 0, %1251 ], [ %1620, %1388 ]
  %1620 = add nuw nsw i64 %1619, 1
  %1621 = shl i64 %1619, 2
  %1622 = add i64 %1621, %1234
  %1623 = inttoptr i64 %1622 to ptr
  %1624 = load i32, ptr %1623, align 4
  %1625 = zext i32 %1624 to i64
  %1626 = load i32, ptr %1253, align 4
  %1627 = load i64, ptr %40, align 8
  %1628 = shl nuw nsw i64 %1625, 1
  %1629 = add nsw i64 %1627, %1628
  %1630 = add nsw i64 %1629, 8
  %1631 = inttoptr i64 %1629 to ptr
  %1632 = load i32, ptr %1631, align 4
  %1633 = lshr i32 %1632, 1
  %1634 = zext nneg i32 %1633 to i64
  %1635 = insertelement <8 x i32> poison, i32 %1626, i64 0
  %1636 = shufflevector <8 x i32> %1635, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1286
1637:
  %1638 = phi i64 [ %1281, %1266 ], [ %1376, %1375 ], [ %1379, %1378 ], [ %1281, %1308 ]
  %1639 = icmp eq i64 %1619, 0
  br i1 %1639, label %1387, label %1380
1640:
  %1641 = and i64 %2183, 3
  %1642 = icmp eq i64 %1641, 0
  br i1 %1642, label %1643, label %1905
1643:
  %1644 = shl nuw nsw i64 %2183, 1
  %1645 = add nsw i64 %1644, %2184
  %1646 = inttoptr i64 %1645 to ptr
  %1647 = load i32, ptr %1646, align 4
  %1648 = icmp ult i32 %1647, 10
  br i1 %1648, label %1905, label %1652
1649:
  %1650 = and i32 %1647, 1
  %1651 = icmp eq i32 %1650, 0
  br i1 %1651, label %1655, label %1905
1652:
  br i1 %1186, label %1649, label %1653
1653:
  %1654 = icmp eq i64 %1185, 0
  br i1 %1654, label %1664, label %1655
1655:
  %1656 = add i64 %1645, 4
  %1657 = inttoptr i64 %1656 to ptr
  %1658 = load i32, ptr %1657, align 4
  %1659 = zext i32 %1658 to i64
  %1660 = shl nuw nsw i64 %1659, 1
  %1661 = add nsw i64 %1660, %2184
  %1662 = inttoptr i64 %1661 to ptr
  %1663 = load i32, ptr %1662, align 4
  br label %1664
1664:
  %1665 = phi i32 [ %1647, %1653 ], [ %1663, %1655 ]
  %1666 = phi i64 [ %1644, %1653 ], [ %1660, %1655 ]
  %1667 = load i64, ptr %46, align 8
  %1668 = lshr i32 %1665, 1
  %1669 = icmp eq i32 %1668, 0
  br i1 %1669, label %1730, label %1670
1670:
  %1671 = zext nneg i32 %1668 to i64
  %1672 = add nuw nsw i64 %1666, 8
  %1673 = xor i64 %2171, -2960836687051489901
  %1674 = zext i64 %1673 to i128
  %1675 = shl i64 %2171, 32
  %1676 = add i64 %2185, 8
  br label %1677
1677:
  %1678 = phi i64 [ 0, %1670 ], [ %1728, %1727 ]
  %1679 = phi i64 [ 0, %1670 ], [ %1680, %1727 ]
  %1680 = add nuw nsw i64 %1679, 1
  %1681 = load i64, ptr %40, align 8
  %1682 = shl i64 %1679, 2
  %1683 = add nuw nsw i64 %1672, %1682
  %1684 = add i64 %1683, %1681
  %1685 = inttoptr i64 %1684 to ptr
  %1686 = load i32, ptr %1685, align 4
  %1687 = zext i32 %1686 to i64
  %1688 = xor i64 %1687, -7046029254386353131
  %1689 = zext i64 %1688 to i128
  %1690 = mul nuw i128 %1689, %1674
  %1691 = lshr i128 %1690, 64
  %1692 = xor i128 %1691, %1690
  %1693 = trunc i128 %1692 to i64
  %1694 = and i64 %1693, 262128
  %1695 = add nsw i64 %1694, %1142
  %1696 = inttoptr i64 %1695 to ptr
  %1697 = load i64, ptr %1696, align 8
  %1698 = or disjoint i64 %1675, %1687
  %1699 = icmp eq i64 %1697, %1698
  br i1 %1699, label %1737, label %1741
1700:
  store i64 0, ptr %8, align 8
  br i1 %1143, label %1701, label %1703
1701:
  %1702 = icmp samesign ult i64 %1888, %1678
  br i1 %1702, label %1707, label %1708
1703:
  %1704 = load i64, ptr %1146, align 8
  call fastcc void @4(ptr %8, i64 %0, i64 %1888, i64 %1678)
  %1705 = load i64, ptr %8, align 8
  store i64 %1704, ptr %1146, align 8
  %1706 = icmp sgt i64 %1705, -1
  br i1 %1706, label %1708, label %1707
1707:
  store i64 %1667, ptr %46, align 8
  br label %1712
1708:
  %1709 = icmp eq i64 %1888, %1678
  br i1 %1709, label %1710, label %1727
1710:
  %1711 = load i64, ptr %46, align 8
  br label %1712
1712:
  %1713 = phi i64 [ %1667, %1707 ], [ %1711, %1710 ]
  %1714 = phi i64 [ %1888, %1707 ], [ %1678, %1710 ]
  %1715 = load i64, ptr %40, align 8
  %1716 = lshr i64 %1887, 31
  %1717 = and i64 %1716, 8589934590
  %1718 = add nsw i64 %1715, %1717
  %1719 = add nsw i64 %1718, 8
  %1720 = inttoptr i64 %1718 to ptr
  %1721 = load i32, ptr %1720, align 4
  %1722 = lshr i32 %1721, 1
  %1723 = zext nneg i32 %1722 to i64
  %1724 = add nuw nsw i64 %1723, 7
  %1725 = lshr i64 %1724, 3
  %1726 = icmp eq i64 %1725, 0
  br i1 %1726, label %1890, label %1893
1727:
  %1728 = phi i64 [ %1714, %1890 ], [ %1678, %1708 ]
  %1729 = icmp eq i64 %1680, %1671
  br i1 %1729, label %1730, label %1677
1730:
  store i64 0, ptr %12, align 8
  call fastcc void @7(ptr %12, i64 %0, i64 %1667, i64 1)
  %1731 = load i64, ptr %12, align 8
  %1732 = load i64, ptr %40, align 8
  %1733 = shl nsw i64 %1731, 1
  %1734 = add nsw i64 %1732, %1733
  %1735 = inttoptr i64 %1734 to ptr
  %1736 = load i32, ptr %1735, align 4
  br label %1905
1737:
  %1738 = add i64 %1695, 8
  %1739 = inttoptr i64 %1738 to ptr
  %1740 = load i64, ptr %1739, align 8
  br label %1886
1741:
  store i64 0, ptr %11, align 8
  %1742 = load i64, ptr %46, align 8
  %1743 = add nsw i64 %1681, %2185
  %1744 = inttoptr i64 %1743 to ptr
  %1745 = load i32, ptr %1744, align 4
  %1746 = lshr i32 %1745, 1
  %1747 = icmp eq i32 %1746, 0
  br i1 %1747, label %1785, label %1748
1748:
  %1749 = zext nneg i32 %1746 to i64
  %1750 = and i64 %1687, 3
  %1751 = icmp eq i64 %1750, 0
  %1752 = and i32 %1686, 1
  %1753 = icmp ne i32 %1752, 0
  %1754 = and i64 %1687, 254
  %1755 = icmp samesign ult i64 %1754, 14
  %1756 = select i1 %1753, i1 true, i1 %1755
  %1757 = insertelement <8 x i32> poison, i32 %1686, i64 0
  %1758 = shufflevector <8 x i32> %1757, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1795
1759:
  store i64 0, ptr %9, align 8
  br i1 %1143, label %1760, label %1762
1760:
  %1761 = icmp slt i64 %1876, %1796
  br i1 %1761, label %1766, label %1767
1762:
  %1763 = load i64, ptr %1146, align 8
  call fastcc void @4(ptr %9, i64 %0, i64 %1876, i64 %1796)
  %1764 = load i64, ptr %9, align 8
  store i64 %1763, ptr %1146, align 8
  %1765 = icmp sgt i64 %1764, -1
  br i1 %1765, label %1767, label %1766
1766:
  store i64 %1742, ptr %46, align 8
  br label %1767
1767:
  %1768 = phi i64 [ %1876, %1766 ], [ %1796, %1762 ], [ %1796, %1760 ]
  %1769 = icmp eq i64 %1876, %1768
  br i1 %1769, label %1770, label %1774
1770:
  %1771 = load i64, ptr %46, align 8
  %1772 = inttoptr i64 %1771 to ptr
  store i32 %1804, ptr %1772, align 4
  %1773 = add nsw i64 %1771, 4
  store i64 %1773, ptr %46, align 8
  br label %1774
1774:
  %1775 = icmp eq i64 %1798, %1749
  br i1 %1775, label %1776, label %1795
1776:
  %1777 = load i64, ptr %46, align 8
  %1778 = load i64, ptr %40, align 8
  %1779 = add nsw i64 %1778, %2185
  %1780 = inttoptr i64 %1779 to ptr
  %1781 = load i32, ptr %1780, align 4
  %1782 = lshr i32 %1781, 1
  %1783 = zext nneg i32 %1782 to i64
  %1784 = shl nuw nsw i64 %1783, 2
  br label %1785
1785:
  %1786 = phi i64 [ %1784, %1776 ], [ 0, %1741 ]
  %1787 = phi i64 [ %1777, %1776 ], [ %1742, %1741 ]
  %1788 = phi i64 [ %1768, %1776 ], [ 0, %1741 ]
  %1789 = sub nsw i64 %1787, %1742
  %1790 = icmp eq i64 %1789, %1786
  br i1 %1790, label %1791, label %1792
1791:
  store i64 %1742, ptr %46, align 8
  br label %1878
1792:
  store i64 0, ptr %11, align 8
  call fastcc void @6(ptr %11, i64 %0, i64 %1742, i64 0)
  %1793 = load i64, ptr %11, align 8
  %1794 = shl i64 %1793, 32
  br label %1878
1795:
  %1796 = phi i64 [ 0, %1748 ], [ %1768, %1774 ]
  %1797 = phi i64 [ 0, %1748 ], [ %1798, %1774 ]
  %1798 = add nuw nsw i64 %1797, 1
  %1799 = load i64, ptr %40, align 8
  %1800 = shl i64 %1797, 2
  %1801 = add i64 %1676, %1800
  %1802 = add i64 %1801, %1799
  %1803 = inttoptr i64 %1802 to ptr
  %1804 = load i32, ptr %1803, align 4
  %1805 = zext i32 %1804 to i64
  store i64 0, ptr %10, align 8
  %1806 = add i64 %1799, 376
  %1807 = inttoptr i64 %1806 to ptr
  %1808 = load i64, ptr %1807, align 8
  %1809 = icmp eq i64 %1808, %1805
  br i1 %1809, label %1875, label %1810
1810:
  br i1 %1751, label %1833, label %1811
1811:
  br i1 %1756, label %1875, label %1812
1812:
  %1813 = shl nuw nsw i64 %1805, 1
  %1814 = add nsw i64 %1813, %1799
  %1815 = add i64 %1814, 4
  %1816 = inttoptr i64 %1815 to ptr
  %1817 = load i32, ptr %1816, align 4
  %1818 = zext i32 %1817 to i64
  %1819 = shl nuw nsw i64 %1818, 1
  %1820 = add nsw i64 %1819, %1799
  %1821 = add nsw i64 %1820, 8
  %1822 = inttoptr i64 %1820 to ptr
  %1823 = load i32, ptr %1822, align 4
  %1824 = lshr i32 %1823, 1
  %1825 = zext nneg i32 %1824 to i64
  br label %1851
1826:
  %1827 = add nsw i64 %1814, 8
  %1828 = shl i64 %1868, 2
  %1829 = add i64 %1827, %1828
  %1830 = inttoptr i64 %1829 to ptr
  %1831 = load i32, ptr %1830, align 4
  %1832 = zext i32 %1831 to i64
  br label %1870
1833:
  %1834 = xor i64 %1805, -2960836687051489901
  %1835 = zext i64 %1834 to i128
  %1836 = mul nuw i128 %1835, %1689
  %1837 = lshr i128 %1836, 64
  %1838 = xor i128 %1837, %1836
  %1839 = trunc i128 %1838 to i64
  %1840 = and i64 %1839, 524272
  %1841 = add nsw i64 %1840, %1144
  %1842 = inttoptr i64 %1841 to ptr
  %1843 = load i64, ptr %1842, align 8
  %1844 = shl nuw i64 %1805, 32
  %1845 = or disjoint i64 %1844, %1687
  %1846 = icmp eq i64 %1843, %1845
  br i1 %1846, label %1847, label %1873
1847:
  %1848 = add i64 %1841, 8
  %1849 = inttoptr i64 %1848 to ptr
  %1850 = load i64, ptr %1849, align 8
  br label %1870
1851:
  %1852 = phi i64 [ 0, %1812 ], [ %1865, %1864 ]
  %1853 = shl nsw i64 %1852, 2
  %1854 = add nsw i64 %1821, %1853
  %1855 = inttoptr i64 %1854 to ptr
  %1856 = load <8 x i32>, ptr %1855, align 4
  %1857 = icmp eq <8 x i32> %1856, %1758
  %1858 = bitcast <8 x i1> %1857 to i8
  %1859 = icmp eq i8 %1858, 0
  br i1 %1859, label %1864, label %1860
1860:
  %1861 = tail call i8 @llvm.cttz.i8(i8 %1858, i1 true)
  %1862 = zext nneg i8 %1861 to i64
  %1863 = or disjoint i64 %1852, %1862
  br label %1867
1864:
  %1865 = add nuw nsw i64 %1852, 8
  %1866 = icmp samesign ult i64 %1865, %1825
  br i1 %1866, label %1851, label %1867
1867:
  %1868 = phi i64 [ %1863, %1860 ], [ %1865, %1864 ]
  %1869 = icmp slt i64 %1868, %1825
  br i1 %1869, label %1826, label %1870
1870:
  %1871 = phi i64 [ %1687, %1867 ], [ %1850, %1847 ], [ %1832, %1826 ]
  %1872 = icmp eq i64 %1871, 0
  br i1 %1872, label %1873, label %1875
1873:
  call fastcc void @5(ptr %10, i64 %0, i64 %1687, i64 %1805)
  %1874 = load i64, ptr %10, align 8
  br label %1875
1875:
  %1876 = phi i64 [ %1687, %1795 ], [ %1871, %1870 ], [ %1874, %1873 ], [ %1687, %1811 ]
  %1877 = icmp eq i64 %1797, 0
  br i1 %1877, label %1766, label %1759
1878:
  %1879 = phi i64 [ %1794, %1792 ], [ %1675, %1791 ]
  %1880 = or i64 %1879, %1788
  %1881 = load i64, ptr %1146, align 8
  %1882 = icmp eq i64 %1881, 0
  br i1 %1882, label %1883, label %1886
1883:
  store i64 %1698, ptr %1696, align 8
  %1884 = add i64 %1695, 8
  %1885 = inttoptr i64 %1884 to ptr
  store i64 %1880, ptr %1885, align 8
  br label %1886
1886:
  %1887 = phi i64 [ %1740, %1737 ], [ %1880, %1883 ], [ %1880, %1878 ]
  %1888 = and i64 %1887, 4294967295
  %1889 = icmp eq i64 %1679, 0
  br i1 %1889, label %1707, label %1700
1890:
  %1891 = shl nuw nsw i64 %1723, 2
  %1892 = add nsw i64 %1891, %1713
  store i64 %1892, ptr %46, align 8
  br label %1727
1893:
  %1894 = phi i64 [ %1896, %1893 ], [ %1725, %1712 ]
  %1895 = phi i64 [ %1897, %1893 ], [ 0, %1712 ]
  %1896 = add nsw i64 %1894, -1
  %1897 = add nuw nsw i64 %1895, 8
  %1898 = shl nsw i64 %1895, 2
  %1899 = add nsw i64 %1719, %1898
  %1900 = add nsw i64 %1898, %1713
  %1901 = inttoptr i64 %1899 to ptr
  %1902 = load <8 x i32>, ptr %1901, align 4
  %1903 = inttoptr i64 %1900 to ptr
  store <8 x i32> %1902, ptr %1903, align 4
  %1904 = icmp samesign ugt i64 %1894, 1
  br i1 %1904, label %1893, label %1890
1905:
  %1906 = phi i32 [ %2188, %1640 ], [ %1736, %1730 ], [ %2188, %1649 ], [ %2188, %1643 ]
  %1907 = phi ptr [ %2187, %1640 ], [ %1735, %1730 ], [ %2187, %1649 ], [ %2187, %1643 ]
  %1908 = phi i64 [ %2185, %1640 ], [ %1733, %1730 ], [ %2185, %1649 ], [ %2185, %1643 ]
  %1909 = phi i64 [ %2171, %1640 ], [ %1731, %1730 ], [ %2171, %1649 ], [ %2171, %1643 ]
  store i64 0, ptr %7, align 8
  %1910 = load i64, ptr %46, align 8
  %1911 = lshr i32 %1906, 1
  %1912 = icmp eq i32 %1911, 0
  br i1 %1912, label %1945, label %1913
1913:
  %1914 = zext nneg i32 %1911 to i64
  %1915 = add i64 %1908, 8
  %1916 = and i32 %2182, 1
  %1917 = icmp ne i32 %1916, 0
  %1918 = and i64 %2183, 254
  %1919 = icmp samesign ult i64 %1918, 14
  %1920 = select i1 %1917, i1 true, i1 %1919
  %1921 = insertelement <8 x i32> poison, i32 %2182, i64 0
  %1922 = shufflevector <8 x i32> %1921, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %1958
1923:
  store i64 0, ptr %5, align 8
  br i1 %1143, label %1924, label %1926
1924:
  %1925 = icmp slt i64 %2039, %1959
  br i1 %1925, label %1930, label %1931
1926:
  %1927 = load i64, ptr %1146, align 8
  call fastcc void @4(ptr %5, i64 %0, i64 %2039, i64 %1959)
  %1928 = load i64, ptr %5, align 8
  store i64 %1927, ptr %1146, align 8
  %1929 = icmp sgt i64 %1928, -1
  br i1 %1929, label %1931, label %1930
1930:
  store i64 %1910, ptr %46, align 8
  br label %1931
1931:
  %1932 = phi i64 [ %2039, %1930 ], [ %1959, %1926 ], [ %1959, %1924 ]
  %1933 = icmp eq i64 %2039, %1932
  br i1 %1933, label %1934, label %1938
1934:
  %1935 = load i64, ptr %46, align 8
  %1936 = inttoptr i64 %1935 to ptr
  store i32 %1967, ptr %1936, align 4
  %1937 = add nsw i64 %1935, 4
  store i64 %1937, ptr %46, align 8
  br label %1938
1938:
  %1939 = icmp eq i64 %1961, %1914
  br i1 %1939, label %1940, label %1958
1940:
  %1941 = load i64, ptr %46, align 8
  %1942 = load i64, ptr %40, align 8
  %1943 = add nsw i64 %1942, %1908
  %1944 = inttoptr i64 %1943 to ptr
  br label %1945
1945:
  %1946 = phi ptr [ %1944, %1940 ], [ %1907, %1905 ]
  %1947 = phi i64 [ %1941, %1940 ], [ %1910, %1905 ]
  %1948 = phi i64 [ %1932, %1940 ], [ 0, %1905 ]
  %1949 = sub nsw i64 %1947, %1910
  %1950 = load i32, ptr %1946, align 4
  %1951 = lshr i32 %1950, 1
  %1952 = zext nneg i32 %1951 to i64
  %1953 = shl nuw nsw i64 %1952, 2
  %1954 = icmp eq i64 %1949, %1953
  br i1 %1954, label %1955, label %1956
1955:
  store i64 %1910, ptr %46, align 8
  br label %2041
1956:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %0, i64 %1910, i64 0)
  %1957 = load i64, ptr %7, align 8
  br label %2041
1958:
  %1959 = phi i64 [ 0, %1913 ], [ %1932, %1938 ]
  %1960 = phi i64 [ 0, %1913 ], [ %1961, %1938 ]
  %1961 = add nuw nsw i64 %1960, 1
  %1962 = load i64, ptr %40, align 8
  %1963 = shl i64 %1960, 2
  %1964 = add i64 %1915, %1963
  %1965 = add i64 %1964, %1962
  %1966 = inttoptr i64 %1965 to ptr
  %1967 = load i32, ptr %1966, align 4
  %1968 = zext i32 %1967 to i64
  store i64 0, ptr %6, align 8
  %1969 = add i64 %1962, 376
  %1970 = inttoptr i64 %1969 to ptr
  %1971 = load i64, ptr %1970, align 8
  %1972 = icmp eq i64 %1971, %1968
  br i1 %1972, label %2038, label %2013
1973:
  br i1 %1920, label %2038, label %1974
1974:
  %1975 = shl nuw nsw i64 %1968, 1
  %1976 = add nsw i64 %1975, %1962
  %1977 = add i64 %1976, 4
  %1978 = inttoptr i64 %1977 to ptr
  %1979 = load i32, ptr %1978, align 4
  %1980 = zext i32 %1979 to i64
  %1981 = shl nuw nsw i64 %1980, 1
  %1982 = add nsw i64 %1981, %1962
  %1983 = add nsw i64 %1982, 8
  %1984 = inttoptr i64 %1982 to ptr
  %1985 = load i32, ptr %1984, align 4
  %1986 = lshr i32 %1985, 1
  %1987 = zext nneg i32 %1986 to i64
  br label %2014
1988:
  %1989 = add nsw i64 %1976, 8
  %1990 = shl i64 %2031, 2
  %1991 = add i64 %1989, %1990
  %1992 = inttoptr i64 %1991 to ptr
  %1993 = load i32, ptr %1992, align 4
  %1994 = zext i32 %1993 to i64
  br label %2033
1995:
  %1996 = xor i64 %1968, -2960836687051489901
  %1997 = zext i64 %1996 to i128
  %1998 = mul nuw i128 %1997, %1160
  %1999 = lshr i128 %1998, 64
  %2000 = xor i128 %1999, %1998
  %2001 = trunc i128 %2000 to i64
  %2002 = and i64 %2001, 524272
  %2003 = add nsw i64 %2002, %1144
  %2004 = inttoptr i64 %2003 to ptr
  %2005 = load i64, ptr %2004, align 8
  %2006 = shl nuw i64 %1968, 32
  %2007 = or disjoint i64 %2006, %2183
  %2008 = icmp eq i64 %2005, %2007
  br i1 %2008, label %2009, label %2036
2009:
  %2010 = add i64 %2003, 8
  %2011 = inttoptr i64 %2010 to ptr
  %2012 = load i64, ptr %2011, align 8
  br label %2033
2013:
  br i1 %1642, label %1995, label %1973
2014:
  %2015 = phi i64 [ 0, %1974 ], [ %2028, %2027 ]
  %2016 = shl nsw i64 %2015, 2
  %2017 = add nsw i64 %1983, %2016
  %2018 = inttoptr i64 %2017 to ptr
  %2019 = load <8 x i32>, ptr %2018, align 4
  %2020 = icmp eq <8 x i32> %2019, %1922
  %2021 = bitcast <8 x i1> %2020 to i8
  %2022 = icmp eq i8 %2021, 0
  br i1 %2022, label %2027, label %2023
2023:
  %2024 = tail call i8 @llvm.cttz.i8(i8 %2021, i1 true)
  %2025 = zext nneg i8 %2024 to i64
  %2026 = or disjoint i64 %2015, %2025
  br label %2030
2027:
  %2028 = add nuw nsw i64 %2015, 8
  %2029 = icmp samesign ult i64 %2028, %1987
  br i1 %2029, label %2014, label %2030
2030:
  %2031 = phi i64 [ %2026, %2023 ], [ %2028, %2027 ]
  %2032 = icmp slt i64 %2031, %1987
  br i1 %2032, label %1988, label %2033
2033:
  %2034 = phi i64 [ %2183, %2030 ], [ %2012, %2009 ], [ %1994, %1988 ]
  %2035 = icmp eq i64 %2034, 0
  br i1 %2035, label %2036, label %2038
2036:
  call fastcc void @5(ptr %6, i64 %0, i64 %2183, i64 %1968)
  %2037 = load i64, ptr %6, align 8
  br label %2038
2038:
  %2039 = phi i64 [ %2183, %1958 ], [ %2034, %2033 ], [ %2037, %2036 ], [ %2183, %1973 ]
  %2040 = icmp eq i64 %1960, 0
  br i1 %2040, label %1930, label %1923
2041:
  %2042 = phi i64 [ %1957, %1956 ], [ %1909, %1955 ]
  %2043 = shl i64 %2042, 32
  %2044 = or i64 %2043, %1948
  %2045 = load i64, ptr %1146, align 8
  %2046 = icmp eq i64 %2045, 0
  br i1 %2046, label %2139, label %2191
2047:
  %2048 = and i64 %2183, 3
  %2049 = icmp eq i64 %2048, 0
  br i1 %2049, label %2079, label %2050
2050:
  %2051 = and i32 %2182, 1
  %2052 = icmp ne i32 %2051, 0
  %2053 = and i64 %2183, 254
  %2054 = icmp samesign ult i64 %2053, 14
  %2055 = select i1 %2052, i1 true, i1 %2054
  br i1 %2055, label %2123, label %2056
2056:
  %2057 = shl nuw nsw i64 %1151, 1
  %2058 = add nsw i64 %2057, %2184
  %2059 = add i64 %2058, 4
  %2060 = inttoptr i64 %2059 to ptr
  %2061 = load i32, ptr %2060, align 4
  %2062 = zext i32 %2061 to i64
  %2063 = shl nuw nsw i64 %2062, 1
  %2064 = add nsw i64 %2063, %2184
  %2065 = add nsw i64 %2064, 8
  %2066 = inttoptr i64 %2064 to ptr
  %2067 = load i32, ptr %2066, align 4
  %2068 = lshr i32 %2067, 1
  %2069 = zext nneg i32 %2068 to i64
  %2070 = insertelement <8 x i32> poison, i32 %2182, i64 0
  %2071 = shufflevector <8 x i32> %2070, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %2099
2072:
  %2073 = add nsw i64 %2058, 8
  %2074 = shl i64 %2116, 2
  %2075 = add i64 %2073, %2074
  %2076 = inttoptr i64 %2075 to ptr
  %2077 = load i32, ptr %2076, align 4
  %2078 = zext i32 %2077 to i64
  br label %2118
2079:
  %2080 = xor i64 %2183, -7046029254386353131
  %2081 = xor i64 %1151, -2960836687051489901
  %2082 = zext i64 %2080 to i128
  %2083 = zext i64 %2081 to i128
  %2084 = mul nuw i128 %2083, %2082
  %2085 = lshr i128 %2084, 64
  %2086 = xor i128 %2085, %2084
  %2087 = trunc i128 %2086 to i64
  %2088 = and i64 %2087, 524272
  %2089 = add nsw i64 %2088, %1144
  %2090 = inttoptr i64 %2089 to ptr
  %2091 = load i64, ptr %2090, align 8
  %2092 = shl nuw i64 %1151, 32
  %2093 = or disjoint i64 %2092, %2183
  %2094 = icmp eq i64 %2091, %2093
  br i1 %2094, label %2095, label %2121
2095:
  %2096 = add i64 %2089, 8
  %2097 = inttoptr i64 %2096 to ptr
  %2098 = load i64, ptr %2097, align 8
  br label %2118
2099:
  %2100 = phi i64 [ 0, %2056 ], [ %2113, %2112 ]
  %2101 = shl nsw i64 %2100, 2
  %2102 = add nsw i64 %2065, %2101
  %2103 = inttoptr i64 %2102 to ptr
  %2104 = load <8 x i32>, ptr %2103, align 4
  %2105 = icmp eq <8 x i32> %2104, %2071
  %2106 = bitcast <8 x i1> %2105 to i8
  %2107 = icmp eq i8 %2106, 0
  br i1 %2107, label %2112, label %2108
2108:
  %2109 = tail call i8 @llvm.cttz.i8(i8 %2106, i1 true)
  %2110 = zext nneg i8 %2109 to i64
  %2111 = or disjoint i64 %2100, %2110
  br label %2115
2112:
  %2113 = add nuw nsw i64 %2100, 8
  %2114 = icmp samesign ult i64 %2113, %2069
  br i1 %2114, label %2099, label %2115
2115:
  %2116 = phi i64 [ %2111, %2108 ], [ %2113, %2112 ]
  %2117 = icmp slt i64 %2116, %2069
  br i1 %2117, label %2072, label %2118
2118:
  %2119 = phi i64 [ %2183, %2115 ], [ %2098, %2095 ], [ %2078, %2072 ]
  %2120 = icmp eq i64 %2119, 0
  br i1 %2120, label %2121, label %2123
2121:
  call fastcc void @5(ptr %21, i64 %0, i64 %2183, i64 %1151)
  %2122 = load i64, ptr %21, align 8
  br label %2123
2123:
  %2124 = phi i64 [ %2183, %1147 ], [ %2119, %2118 ], [ %2122, %2121 ], [ %2183, %2050 ]
  %2125 = shl i64 %2171, 32
  %2126 = or i64 %2124, %2125
  br label %2191
2127:
  %2128 = phi i64 [ %2183, %1401 ], [ %1428, %1425 ], [ %1431, %1430 ]
  %2129 = shl nsw i64 %1403, 2
  %2130 = add nsw i64 %2129, %1234
  store i64 %2130, ptr %46, align 8
  store i64 0, ptr %20, align 8
  call fastcc void @6(ptr %20, i64 %0, i64 %1234, i64 0)
  %2131 = load i64, ptr %20, align 8
  %2132 = shl i64 %2131, 32
  %2133 = or i64 %2132, %2128
  %2134 = load i64, ptr %1146, align 8
  %2135 = icmp eq i64 %2134, 0
  br i1 %2135, label %2136, label %2191
2136:
  store i64 %1171, ptr %1168, align 8
  %2137 = add i64 %1167, 8
  %2138 = inttoptr i64 %2137 to ptr
  store i64 %2133, ptr %2138, align 8
  br label %2191
2139:
  store i64 %1171, ptr %1168, align 8
  %2140 = add i64 %1167, 8
  %2141 = inttoptr i64 %2140 to ptr
  store i64 %2044, ptr %2141, align 8
  br label %2191
2142:
  %2143 = phi i64 [ %2146, %76 ], [ %2169, %2164 ], [ %2146, %2157 ]
  %2144 = icmp eq i64 %2148, %50
  br i1 %2144, label %1130, label %2145
2145:
  %2146 = phi i64 [ %44, %52 ], [ %2143, %2142 ]
  %2147 = phi i64 [ 0, %52 ], [ %2148, %2142 ]
  %2148 = add nuw nsw i64 %2147, 1
  %2149 = shl i64 %2147, 3
  %2150 = load i64, ptr %54, align 8
  %2151 = add i64 %2150, %2149
  %2152 = inttoptr i64 %2151 to ptr
  %2153 = load i64, ptr %2152, align 8
  %2154 = and i64 %2153, 4294967296
  %2155 = icmp eq i64 %2154, 0
  %2156 = load i64, ptr %40, align 8
  br i1 %2155, label %60, label %2157
2157:
  %2158 = shl nsw i64 %2146, 1
  %2159 = add nsw i64 %2156, %2158
  %2160 = inttoptr i64 %2159 to ptr
  %2161 = load i32, ptr %2160, align 4
  %2162 = and i32 %2161, -2
  %2163 = icmp eq i32 %2162, 2
  br i1 %2163, label %2142, label %60
2164:
  %2165 = phi i64 [ %1121, %1115 ], [ %1114, %1111 ], [ %117, %114 ], [ %1121, %1124 ], [ %1034, %1127 ], [ %1034, %1031 ], [ 0, %572 ], [ 0, %564 ]
  %2166 = trunc i64 %2165 to i32
  %2167 = add i64 %62, %2
  %2168 = inttoptr i64 %2167 to ptr
  store i32 %2166, ptr %2168, align 4
  %2169 = lshr i64 %2165, 32
  br label %2142
2170:
  %2171 = phi i64 [ %1134, %1141 ], [ %2196, %2191 ]
  %2172 = phi i64 [ %1137, %1141 ], [ %2174, %2191 ]
  %2173 = phi i64 [ %47, %1141 ], [ %2175, %2191 ]
  %2174 = add nsw i64 %2172, -1
  %2175 = add i64 %2173, 4
  %2176 = inttoptr i64 %2173 to ptr
  %2177 = load i32, ptr %2176, align 4
  %2178 = zext i32 %2177 to i64
  %2179 = shl nuw nsw i64 %2178, 2
  %2180 = add i64 %2179, %1
  %2181 = inttoptr i64 %2180 to ptr
  %2182 = load i32, ptr %2181, align 4
  %2183 = zext i32 %2182 to i64
  %2184 = load i64, ptr %40, align 8
  %2185 = shl nsw i64 %2171, 1
  %2186 = add nsw i64 %2184, %2185
  %2187 = inttoptr i64 %2186 to ptr
  %2188 = load i32, ptr %2187, align 4
  %2189 = and i32 %2188, -2
  %2190 = icmp eq i32 %2189, 2
  br i1 %2190, label %1147, label %1156
2191:
  %2192 = phi i64 [ %2133, %2127 ], [ %2126, %2123 ], [ %1176, %1173 ], [ %2133, %2136 ], [ %2044, %2139 ], [ %2044, %2041 ], [ 0, %1579 ], [ 0, %1571 ]
  %2193 = trunc i64 %2192 to i32
  %2194 = add i64 %2179, %2
  %2195 = inttoptr i64 %2194 to ptr
  store i32 %2193, ptr %2195, align 4
  %2196 = lshr i64 %2192, 32
  %2197 = icmp sgt i64 %2172, 1
  br i1 %2197, label %2170, label %2198
2198:
  store i64 %47, ptr %46, align 8
  ret i64 0
}
define i64 @index_objects(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 32
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 512
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp slt i64 %8, %1
  br i1 %9, label %10, label %138
10:
  %11 = add i64 %5, 120
  %12 = inttoptr i64 %11 to ptr
  %13 = add i64 %5, 96
  %14 = inttoptr i64 %13 to ptr
  %15 = add i64 %5, 136
  %16 = inttoptr i64 %15 to ptr
  %17 = add i64 %5, 80
  %18 = inttoptr i64 %17 to ptr
  %19 = add i64 %5, 88
  %20 = inttoptr i64 %19 to ptr
  %21 = add i64 %5, 152
  %22 = inttoptr i64 %21 to ptr
  %23 = add i64 %5, 160
  %24 = inttoptr i64 %23 to ptr
  br label %25
25:
  %26 = phi i64 [ %8, %10 ], [ %286, %285 ]
  %27 = add nsw i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  %29 = load i32, ptr %28, align 4
  %30 = icmp eq i32 %29, 0
  br i1 %30, label %31, label %34
31:
  %32 = add nsw i64 %26, 8
  %33 = icmp slt i64 %32, %1
  br i1 %33, label %285, label %138
34:
  %35 = ashr i64 %26, 1
  %36 = load i64, ptr %4, align 8
  %37 = and i64 %26, -2
  %38 = add nsw i64 %36, %37
  %39 = inttoptr i64 %38 to ptr
  %40 = load i32, ptr %39, align 4
  %41 = lshr i32 %40, 1
  %42 = zext nneg i32 %41 to i64
  %43 = and i64 %26, 14
  %44 = icmp eq i64 %43, 8
  br i1 %44, label %139, label %45
45:
  %46 = phi i64 [ %143, %139 ], [ 0, %34 ]
  %47 = shl nuw nsw i64 %42, 2
  %48 = add i64 %26, 8
  %49 = add nsw i64 %47, %48
  %50 = icmp sle i64 %49, %1
  %51 = icmp slt i64 %46, %35
  %52 = and i64 %46, 7
  %53 = icmp eq i64 %52, 0
  %54 = and i1 %51, %53
  %55 = select i1 %50, i1 %54, i1 false
  br i1 %55, label %144, label %287
56:
  %57 = add nsw i64 %27, 8
  br label %58
58:
  %59 = phi i64 [ 0, %56 ], [ %153, %152 ]
  %60 = icmp eq i64 %59, %42
  br i1 %60, label %61, label %152
61:
  %62 = shl nuw nsw i64 %42, 32
  %63 = or disjoint i64 %46, %62
  %64 = xor i64 %63, -7046029254386353131
  %65 = icmp ugt i32 %40, 7
  br i1 %65, label %66, label %89
66:
  %67 = add i64 %27, 16
  br label %68
68:
  %69 = phi i64 [ %85, %68 ], [ %64, %66 ]
  %70 = phi i64 [ %86, %68 ], [ 0, %66 ]
  %71 = shl i64 %70, 2
  %72 = add i64 %71, %57
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 4
  %75 = xor i64 %74, -6884282663029611473
  %76 = add i64 %67, %71
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 4
  %79 = xor i64 %78, %69
  %80 = zext i64 %75 to i128
  %81 = zext i64 %79 to i128
  %82 = mul nuw i128 %81, %80
  %83 = lshr i128 %82, 64
  %84 = xor i128 %83, %82
  %85 = trunc i128 %84 to i64
  %86 = add nuw nsw i64 %70, 4
  %87 = add nuw nsw i64 %70, 8
  %88 = icmp samesign ugt i64 %87, %42
  br i1 %88, label %89, label %68
89:
  %90 = phi i64 [ %64, %61 ], [ %85, %68 ]
  %91 = phi i64 [ 0, %61 ], [ %86, %68 ]
  %92 = icmp slt i64 %91, %42
  br i1 %92, label %93, label %109
93:
  %94 = phi i64 [ %106, %93 ], [ %90, %89 ]
  %95 = phi i64 [ %107, %93 ], [ %91, %89 ]
  %96 = shl i64 %95, 2
  %97 = add i64 %96, %57
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = zext i32 %99 to i64
  %101 = xor i64 %94, %100
  %102 = zext i64 %101 to i128
  %103 = mul nuw i128 %102, 15485907386658061715
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = add nuw nsw i64 %95, 1
  %108 = icmp eq i64 %107, %42
  br i1 %108, label %109, label %93
109:
  %110 = phi i64 [ %90, %89 ], [ %106, %93 ]
  %111 = zext i64 %110 to i128
  %112 = mul nuw i128 %111, 15485907386658061715
  %113 = lshr i128 %112, 64
  %114 = xor i128 %113, %112
  %115 = trunc i128 %114 to i64
  %116 = and i64 %115, 4294967295
  %117 = lshr i64 %116, 24
  %118 = load i64, ptr %12, align 8
  %119 = shl nuw nsw i64 %117, 3
  %120 = add i64 %119, %118
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = load i64, ptr %14, align 8
  %124 = shl nuw nsw i64 %117, 7
  %125 = add nsw i64 %124, %123
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = add nsw i64 %127, 1
  %129 = shl nsw i64 %128, 1
  %130 = add nsw i64 %122, -8
  %131 = shl nuw i64 1, %130
  %132 = icmp sgt i64 %129, %131
  br i1 %132, label %163, label %133
133:
  %134 = or disjoint i64 %119, 2048
  br label %249
135:
  %136 = add i64 %5, 144
  %137 = inttoptr i64 %136 to ptr
  store i64 1, ptr %137, align 8
  br label %287
138:
  store i64 %1, ptr %7, align 8
  br label %287
139:
  %140 = add i64 %38, 4
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = zext i32 %142 to i64
  br label %45
144:
  br i1 %44, label %145, label %56
145:
  %146 = shl nuw nsw i64 %46, 1
  %147 = add nsw i64 %146, %36
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = lshr i32 %149, 1
  %151 = icmp eq i32 %150, %41
  br i1 %151, label %56, label %287
152:
  %153 = add nuw nsw i64 %59, 1
  %154 = shl i64 %59, 2
  %155 = add i64 %154, %57
  %156 = inttoptr i64 %155 to ptr
  %157 = load i32, ptr %156, align 4
  %158 = zext i32 %157 to i64
  %159 = and i64 %158, 3
  %160 = icmp ne i64 %159, 0
  %161 = icmp sgt i64 %35, %158
  %162 = or i1 %161, %160
  br i1 %162, label %58, label %287
163:
  %164 = shl i64 16, %122
  %165 = load i64, ptr %16, align 8
  %166 = icmp sgt i64 %164, %165
  br i1 %166, label %135, label %167
167:
  %168 = load i64, ptr %18, align 8
  %169 = or disjoint i64 %119, 2048
  %170 = shl i64 %169, %130
  %171 = add nsw i64 %168, %170
  %172 = icmp eq i64 %130, 63
  %173 = select i1 %172, i64 0, i64 %131
  %174 = icmp sgt i64 %173, 0
  br i1 %174, label %175, label %196
175:
  %176 = add nsw i64 %122, -7
  %177 = shl i64 %169, %176
  %178 = shl nsw i64 -1, %176
  %179 = xor i64 %178, -1
  br label %213
180:
  %181 = load i64, ptr %18, align 8
  %182 = add nsw i64 %181, %177
  %183 = lshr i64 %219, 32
  %184 = and i64 %183, %179
  %185 = shl nuw nsw i64 %184, 3
  %186 = add i64 %182, %185
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %230, label %221
190:
  %191 = icmp eq i64 %215, %173
  br i1 %191, label %192, label %213
192:
  %193 = load i64, ptr %12, align 8
  %194 = add i64 %193, %119
  %195 = inttoptr i64 %194 to ptr
  br label %196
196:
  %197 = phi ptr [ %195, %192 ], [ %121, %167 ]
  %198 = atomicrmw add ptr %197, i64 1 acq_rel, align 8
  %199 = add nsw i64 %122, 1
  br label %232
200:
  store atomic i64 %247, ptr %20 release, align 8
  %201 = icmp sgt i64 %242, %122
  %202 = icmp sgt i64 %122, 12
  %203 = and i1 %202, %201
  br i1 %203, label %204, label %249
204:
  %205 = load i64, ptr %18, align 8
  %206 = shl i64 2048, %130
  %207 = add nsw i64 %205, %206
  %208 = load i64, ptr %22, align 8
  %209 = shl i64 8, %122
  %210 = load i64, ptr %24, align 8
  %211 = inttoptr i64 %208 to ptr
  %212 = tail call i64 %211(i64 %207, i64 %209, i64 %210)
  br label %249
213:
  %214 = phi i64 [ 0, %175 ], [ %215, %190 ]
  %215 = add nuw nsw i64 %214, 1
  %216 = shl i64 %214, 3
  %217 = add i64 %171, %216
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = icmp eq i64 %219, 0
  br i1 %220, label %190, label %180
221:
  %222 = phi i64 [ %224, %221 ], [ %184, %180 ]
  %223 = add nuw nsw i64 %222, 1
  %224 = and i64 %223, %179
  %225 = shl i64 %224, 3
  %226 = add i64 %225, %182
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = icmp eq i64 %228, 0
  br i1 %229, label %230, label %221
230:
  %231 = phi ptr [ %187, %180 ], [ %227, %221 ]
  store atomic i64 %219, ptr %231 release, align 8
  br label %190
232:
  %233 = phi i64 [ %199, %196 ], [ %242, %232 ]
  %234 = phi i64 [ %199, %196 ], [ %247, %232 ]
  %235 = phi i64 [ 0, %196 ], [ %236, %232 ]
  %236 = add nuw nsw i64 %235, 1
  %237 = shl i64 %235, 3
  %238 = load i64, ptr %12, align 8
  %239 = add i64 %238, %237
  %240 = inttoptr i64 %239 to ptr
  %241 = load atomic i64, ptr %240 acquire, align 8
  %242 = tail call i64 @llvm.smin.i64(i64 %241, i64 %233)
  %243 = load i64, ptr %12, align 8
  %244 = add i64 %243, %237
  %245 = inttoptr i64 %244 to ptr
  %246 = load atomic i64, ptr %245 acquire, align 8
  %247 = tail call i64 @llvm.smax.i64(i64 %246, i64 %234)
  %248 = icmp eq i64 %236, 256
  br i1 %248, label %200, label %232
249:
  %250 = phi i64 [ %134, %133 ], [ %169, %200 ], [ %169, %204 ]
  %251 = phi i64 [ %122, %133 ], [ %199, %200 ], [ %199, %204 ]
  %252 = load i64, ptr %14, align 8
  %253 = add nsw i64 %252, %124
  %254 = inttoptr i64 %253 to ptr
  store i64 %128, ptr %254, align 8
  %255 = load i64, ptr %18, align 8
  %256 = add nsw i64 %251, -8
  %257 = shl i64 %250, %256
  %258 = add nsw i64 %255, %257
  %259 = shl nuw i64 %116, 32
  %260 = or i64 %259, %35
  %261 = shl nsw i64 -1, %256
  %262 = xor i64 %261, -1
  %263 = lshr i64 %260, 32
  %264 = and i64 %263, %262
  %265 = shl nuw nsw i64 %264, 3
  %266 = add i64 %258, %265
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = icmp eq i64 %268, 0
  br i1 %269, label %279, label %270
270:
  %271 = phi i64 [ %273, %270 ], [ %264, %249 ]
  %272 = add nuw nsw i64 %271, 1
  %273 = and i64 %272, %262
  %274 = shl i64 %273, 3
  %275 = add i64 %274, %258
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp eq i64 %277, 0
  br i1 %278, label %279, label %270
279:
  %280 = phi ptr [ %267, %249 ], [ %276, %270 ]
  store atomic i64 %260, ptr %280 release, align 8
  %281 = add nuw nsw i64 %47, 7
  %282 = and i64 %281, 17179869176
  %283 = add i64 %282, %48
  %284 = icmp slt i64 %283, %1
  br i1 %284, label %285, label %138
285:
  %286 = phi i64 [ %283, %279 ], [ %32, %31 ]
  br label %25
287:
  %288 = phi i64 [ 1, %138 ], [ 0, %135 ], [ 0, %152 ], [ 0, %145 ], [ 0, %45 ]
  ret i64 %288
}
define i64 @close_blocks(i64 %0) nounwind {
  %2 = add i64 %0, 96
  %3 = inttoptr i64 %2 to ptr
  %4 = add i64 %0, 104
  %5 = inttoptr i64 %4 to ptr
  br label %16
6:
  %7 = add i64 %0, 128
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add nsw i64 %9, 1
  store i64 %10, ptr %8, align 8
  %11 = add i64 %0, 512
  %12 = inttoptr i64 %11 to ptr
  %13 = load atomic i64, ptr %12 acquire, align 8
  %14 = add i64 %0, 112
  %15 = inttoptr i64 %14 to ptr
  br label %27
16:
  %17 = phi i64 [ 0, %1 ], [ %18, %16 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = shl nsw i64 %17, 7
  %20 = load i64, ptr %3, align 8
  %21 = load i64, ptr %5, align 8
  %22 = or disjoint i64 %19, 8
  %23 = add i64 %22, %20
  %24 = inttoptr i64 %21 to ptr
  %25 = tail call i64 %24(i64 %23)
  %26 = icmp eq i64 %18, 256
  br i1 %26, label %6, label %16
27:
  %28 = phi i64 [ 0, %6 ], [ %29, %27 ]
  %29 = add nuw nsw i64 %28, 1
  %30 = shl nsw i64 %28, 7
  %31 = load i64, ptr %3, align 8
  %32 = load i64, ptr %15, align 8
  %33 = or disjoint i64 %30, 8
  %34 = add i64 %33, %31
  %35 = inttoptr i64 %32 to ptr
  %36 = tail call i64 %35(i64 %34)
  %37 = icmp eq i64 %29, 256
  br i1 %37, label %38, label %27
38:
  ret i64 %13
}
define i64 @make_set(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @make_subset(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = and i64 %2, 7
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %24
7:
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = sub nsw i64 %10, %1
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %2, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = shl nuw nsw i64 %20, 2
  %22 = icmp eq i64 %11, %21
  br i1 %22, label %23, label %24
23:
  store i64 %1, ptr %9, align 8
  br label %26
24:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %1, i64 0)
  %25 = load i64, ptr %4, align 8
  br label %26
26:
  %27 = phi i64 [ %25, %24 ], [ %2, %23 ]
  ret i64 %27
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  store i64 0, ptr %5, align 8
  %6 = shl i64 %3, 32
  %7 = or i64 %6, %2
  %8 = add nsw i64 %1, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061697
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 18
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %31, label %29
29:
  %30 = phi i64 [ %26, %4 ], [ 0, %71 ], [ 0, %43 ], [ %205, %203 ], [ %205, %295 ]
  store i64 %30, ptr %0, align 8
  ret void
31:
  %32 = and i64 %2, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %2, 255
  %35 = icmp eq i64 %34, 10
  %36 = or i1 %33, %35
  br i1 %36, label %37, label %43
37:
  %38 = and i64 %3, 1
  %39 = icmp ne i64 %38, 0
  %40 = and i64 %3, 255
  %41 = icmp eq i64 %40, 10
  %42 = or i1 %39, %41
  br i1 %42, label %70, label %43
43:
  %44 = add i64 %1, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %29
48:
  %49 = ashr i64 %6, 33
  br label %208
50:
  %51 = ashr i64 %3, 32
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %53, label %208
53:
  %54 = add i64 %1, 32
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add i64 %56, 200
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = lshr i64 %3, 8
  %61 = xor i64 %60, -1
  %62 = shl nsw i64 %61, 3
  %63 = add i64 %59, %62
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = add nsw i64 %65, 40
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = sext i32 %68 to i64
  br label %208
70:
  br i1 %39, label %48, label %50
71:
  %72 = add i64 %1, 40
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = or i64 %74, 1
  store i64 %75, ptr %73, align 8
  br label %29
76:
  %77 = add i64 %1, 32
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add i64 %79, 200
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = lshr i64 %2, 8
  %84 = xor i64 %83, -1
  %85 = shl nsw i64 %84, 3
  %86 = add i64 %82, %85
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add nsw i64 %88, 40
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = sext i32 %91 to i64
  br label %240
93:
  %94 = shl nsw i64 %283, 1
  %95 = or disjoint i64 %94, 1
  br label %288
96:
  %97 = trunc i64 %283 to i32
  %98 = inttoptr i64 %281 to ptr
  store i32 %97, ptr %98, align 4
  store i64 %281, ptr %243, align 8
  %99 = load i64, ptr %277, align 8
  %100 = icmp eq i64 %99, 0
  br i1 %100, label %101, label %288
101:
  %102 = load i64, ptr %279, align 8
  %103 = add i64 %102, 200
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = load i32, ptr %98, align 4
  %107 = zext i32 %106 to i64
  %108 = xor i64 %107, -7046029258681320427
  %109 = zext i64 %108 to i128
  %110 = mul nuw i128 %109, 15485907386658061715
  %111 = lshr i128 %110, 64
  %112 = and i128 %110, 18446744073709551615
  %113 = xor i128 %111, %112
  %114 = mul nuw i128 %113, 15485907386658061715
  %115 = lshr i128 %114, 64
  %116 = xor i128 %115, %114
  %117 = trunc i128 %116 to i64
  %118 = and i64 %117, 4294967295
  %119 = lshr i64 %117, 13
  %120 = and i64 %119, 524280
  %121 = add i64 %105, 64
  %122 = add i64 %121, %120
  %123 = add i64 %105, 32
  %124 = inttoptr i64 %123 to ptr
  %125 = add i64 %105, 8
  %126 = inttoptr i64 %125 to ptr
  %127 = inttoptr i64 %105 to ptr
  %128 = add i64 %105, 16
  %129 = inttoptr i64 %128 to ptr
  %130 = add i64 %105, 24
  %131 = inttoptr i64 %130 to ptr
  br label %132
132:
  %133 = phi i64 [ %122, %101 ], [ %191, %188 ]
  %134 = phi i64 [ %118, %101 ], [ %192, %188 ]
  %135 = inttoptr i64 %133 to ptr
  %136 = load atomic i64, ptr %135 acquire, align 8
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %138, label %171
138:
  %139 = cmpxchg ptr %124, i64 0, i64 1 acq_rel acquire, align 8
  %140 = extractvalue { i64, i1 } %139, 1
  br i1 %140, label %144, label %141
141:
  %142 = cmpxchg ptr %124, i64 0, i64 1 acq_rel acquire, align 8
  %143 = extractvalue { i64, i1 } %142, 1
  br i1 %143, label %144, label %141
144:
  %145 = load i64, ptr %126, align 8
  %146 = load i64, ptr %127, align 8
  %147 = add nsw i64 %145, 48
  %148 = load i64, ptr %129, align 8
  %149 = icmp sgt i64 %147, %148
  br i1 %149, label %170, label %150
150:
  %151 = load i64, ptr %131, align 8
  %152 = icmp slt i64 %146, %151
  br i1 %152, label %153, label %170
153:
  %154 = load i64, ptr %135, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %156, label %170
156:
  %157 = trunc i64 %146 to i32
  %158 = add i64 %145, 32
  %159 = inttoptr i64 %158 to ptr
  store i32 %157, ptr %159, align 4
  %160 = add i64 %145, 36
  %161 = inttoptr i64 %160 to ptr
  store i32 1, ptr %161, align 4
  %162 = add i64 %145, 40
  %163 = load i32, ptr %98, align 4
  %164 = inttoptr i64 %162 to ptr
  store i32 %163, ptr %164, align 4
  %165 = xor i64 %146, -1
  %166 = shl i64 %165, 3
  %167 = add i64 %166, %105
  %168 = inttoptr i64 %167 to ptr
  store i64 %145, ptr %168, align 8
  store i64 %147, ptr %126, align 8
  %169 = add nsw i64 %146, 1
  store atomic i64 %169, ptr %127 release, align 8
  store atomic i64 %145, ptr %135 release, align 8
  br label %170
170:
  store atomic i64 0, ptr %124 release, align 8
  br label %171
171:
  %172 = load atomic i64, ptr %135 acquire, align 8
  %173 = icmp eq i64 %172, 0
  br i1 %173, label %200, label %174
174:
  %175 = add i64 %172, 36
  %176 = inttoptr i64 %175 to ptr
  %177 = load i32, ptr %176, align 4
  %178 = icmp eq i32 %177, 1
  br i1 %178, label %179, label %188
179:
  %180 = add nsw i64 %172, 40
  %181 = inttoptr i64 %180 to ptr
  %182 = load <8 x i32>, ptr %181, align 4
  %183 = load <8 x i32>, ptr %98, align 4
  %184 = icmp ne <8 x i32> %182, %183
  %185 = bitcast <8 x i1> %184 to i8
  %186 = and i8 %185, 1
  %187 = icmp eq i8 %186, 0
  br i1 %187, label %193, label %188
188:
  %189 = shl nuw nsw i64 %134, 3
  %190 = and i64 %189, 24
  %191 = add nsw i64 %172, %190
  %192 = lshr i64 %134, 2
  br label %132
193:
  %194 = add i64 %172, 32
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = zext i32 %196 to i64
  %198 = shl nuw nsw i64 %197, 8
  %199 = or disjoint i64 %198, 10
  br label %288
200:
  %201 = load i64, ptr %277, align 8
  %202 = or i64 %201, 1
  store i64 %202, ptr %277, align 8
  br label %288
203:
  %204 = phi ptr [ %273, %271 ], [ %277, %288 ]
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %244, i64 0)
  %205 = load i64, ptr %5, align 8
  %206 = load i64, ptr %204, align 8
  %207 = icmp eq i64 %206, 0
  br i1 %207, label %295, label %29
208:
  %209 = phi i64 [ %49, %48 ], [ %69, %53 ], [ %51, %50 ]
  br i1 %33, label %235, label %210
210:
  %211 = ashr i64 %2, 32
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %213, label %232
213:
  %214 = add i64 %1, 32
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add i64 %216, 200
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = lshr i64 %2, 8
  %221 = xor i64 %220, -1
  %222 = shl nsw i64 %221, 3
  %223 = add i64 %219, %222
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = add nsw i64 %225, 40
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = sext i32 %228 to i64
  %230 = sub nsw i64 %209, %229
  %231 = icmp sgt i64 %230, 16777216
  br i1 %231, label %71, label %76
232:
  %233 = sub nsw i64 %209, %211
  %234 = icmp sgt i64 %233, 16777216
  br i1 %234, label %71, label %240
235:
  %236 = shl i64 %2, 32
  %237 = ashr i64 %236, 33
  %238 = sub nsw i64 %209, %237
  %239 = icmp sgt i64 %238, 16777216
  br i1 %239, label %71, label %240
240:
  %241 = phi i64 [ %211, %232 ], [ %92, %76 ], [ %237, %235 ]
  %242 = add i64 %1, 48
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  br i1 %39, label %245, label %247
245:
  %246 = ashr i64 %6, 33
  br label %267
247:
  %248 = ashr i64 %3, 32
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %250, label %267
250:
  %251 = add i64 %1, 32
  %252 = inttoptr i64 %251 to ptr
  %253 = load i64, ptr %252, align 8
  %254 = add i64 %253, 200
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = lshr i64 %3, 8
  %258 = xor i64 %257, -1
  %259 = shl nsw i64 %258, 3
  %260 = add i64 %256, %259
  %261 = inttoptr i64 %260 to ptr
  %262 = load i64, ptr %261, align 8
  %263 = add nsw i64 %262, 40
  %264 = inttoptr i64 %263 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = sext i32 %265 to i64
  br label %267
267:
  %268 = phi i64 [ %246, %245 ], [ %266, %250 ], [ %248, %247 ]
  %269 = sub nsw i64 %268, %241
  %270 = icmp sgt i64 %269, -1
  br i1 %270, label %274, label %271
271:
  %272 = add i64 %1, 40
  %273 = inttoptr i64 %272 to ptr
  br label %203
274:
  %275 = add nuw nsw i64 %269, 1
  %276 = add i64 %1, 40
  %277 = inttoptr i64 %276 to ptr
  %278 = add i64 %1, 32
  %279 = inttoptr i64 %278 to ptr
  br label %280
280:
  %281 = phi i64 [ %244, %274 ], [ %293, %288 ]
  %282 = phi i64 [ %275, %274 ], [ %284, %288 ]
  %283 = phi i64 [ %241, %274 ], [ %285, %288 ]
  %284 = add nsw i64 %282, -1
  %285 = add nsw i64 %283, 1
  %286 = add nsw i64 %283, 1073741824
  %287 = icmp ult i64 %286, 2147483648
  br i1 %287, label %93, label %96
288:
  %289 = phi i64 [ %95, %93 ], [ 0, %96 ], [ %199, %193 ], [ 0, %200 ]
  %290 = load i64, ptr %243, align 8
  %291 = trunc i64 %289 to i32
  %292 = inttoptr i64 %290 to ptr
  store i32 %291, ptr %292, align 4
  %293 = add nsw i64 %290, 4
  store i64 %293, ptr %243, align 8
  %294 = icmp sgt i64 %282, 1
  br i1 %294, label %280, label %203
295:
  store i64 %7, ptr %20, align 8
  %296 = shl i64 %205, 32
  %297 = or disjoint i64 %296, 18
  store i64 %297, ptr %18, align 8
  br label %29
}
define i64 @interval(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @11(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  store i64 0, ptr %7, align 8
  %8 = and i64 %2, 7
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %15, label %10
10:
  %11 = add i64 %1, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = or i64 %13, 1
  store i64 %14, ptr %12, align 8
  br label %18
15:
  store i64 0, ptr %6, align 8
  call fastcc void @2(ptr %6, i64 %1, i64 %2, i64 %3)
  %16 = load i64, ptr %6, align 8
  %17 = icmp sgt i64 %16, -1
  br i1 %17, label %18, label %20
18:
  %19 = phi i64 [ %41, %20 ], [ 0, %10 ], [ %2, %15 ], [ %119, %116 ], [ %119, %136 ]
  store i64 %19, ptr %0, align 8
  ret void
20:
  %21 = shl i64 %3, 32
  %22 = or i64 %21, %2
  %23 = add nsw i64 %1, 35914240
  %24 = xor i64 %22, -7046029254386353131
  %25 = zext i64 %24 to i128
  %26 = mul nuw i128 %25, 15485907386658061701
  %27 = lshr i128 %26, 64
  %28 = xor i128 %27, %26
  %29 = trunc i128 %28 to i64
  %30 = and i64 %29, 32752
  %31 = add nsw i64 %23, %30
  %32 = add i64 %31, 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = inttoptr i64 %31 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = and i64 %34, 4294967295
  %38 = icmp ne i64 %36, %22
  %39 = icmp ne i64 %37, 22
  %40 = or i1 %38, %39
  %41 = lshr i64 %34, 32
  %42 = icmp eq i64 %41, 0
  %43 = or i1 %42, %40
  br i1 %43, label %44, label %18
44:
  %45 = add i64 %1, 32
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = shl nsw i64 %2, 1
  %49 = add nsw i64 %47, %48
  %50 = add nsw i64 %49, 8
  %51 = inttoptr i64 %49 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = lshr i32 %52, 1
  %54 = zext nneg i32 %53 to i64
  %55 = icmp eq i32 %53, 0
  br i1 %55, label %56, label %57
56:
  br label %76
57:
  %58 = phi i64 [ %72, %57 ], [ 0, %44 ]
  %59 = phi i64 [ %70, %57 ], [ %54, %44 ]
  %60 = add nsw i64 %59, %58
  %61 = ashr i64 %60, 1
  %62 = shl i64 %61, 2
  %63 = add i64 %62, %50
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = zext i32 %65 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %66, i64 %3)
  %67 = load i64, ptr %5, align 8
  %68 = icmp slt i64 %67, 0
  %69 = add nsw i64 %61, 1
  %70 = select i1 %68, i64 %59, i64 %61
  %71 = select i1 %68, i64 %69, i64 %58
  %72 = freeze i64 %71
  %73 = icmp slt i64 %72, %70
  br i1 %73, label %57, label %74
74:
  %75 = icmp sgt i64 %72, 0
  br i1 %75, label %81, label %76
76:
  %77 = phi i64 [ 0, %56 ], [ %72, %74 ]
  %78 = add i64 %1, 48
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  br label %88
81:
  %82 = add nuw i64 %72, 7
  %83 = lshr i64 %82, 3
  %84 = add i64 %1, 48
  %85 = inttoptr i64 %84 to ptr
  %86 = load i64, ptr %85, align 8
  %87 = icmp eq i64 %83, 0
  br i1 %87, label %88, label %104
88:
  %89 = phi i64 [ %80, %76 ], [ %86, %81 ], [ %86, %104 ]
  %90 = phi ptr [ %79, %76 ], [ %85, %81 ], [ %85, %104 ]
  %91 = phi i64 [ %77, %76 ], [ %72, %81 ], [ %72, %104 ]
  %92 = shl nsw i64 %91, 2
  %93 = add nsw i64 %89, %92
  %94 = trunc i64 %3 to i32
  %95 = inttoptr i64 %93 to ptr
  store i32 %94, ptr %95, align 4
  %96 = add nsw i64 %93, 4
  store i64 %96, ptr %90, align 8
  %97 = add nsw i64 %92, %50
  %98 = sub nsw i64 %54, %91
  %99 = add nuw nsw i64 %98, 7
  %100 = lshr i64 %99, 3
  %101 = icmp slt i64 %98, 1
  %102 = icmp eq i64 %100, 0
  %103 = select i1 %101, i1 true, i1 %102
  br i1 %103, label %116, label %124
104:
  %105 = phi i64 [ %107, %104 ], [ %83, %81 ]
  %106 = phi i64 [ %108, %104 ], [ 0, %81 ]
  %107 = add nsw i64 %105, -1
  %108 = add nuw i64 %106, 8
  %109 = shl nsw i64 %106, 2
  %110 = add nsw i64 %109, %50
  %111 = add nsw i64 %109, %86
  %112 = inttoptr i64 %110 to ptr
  %113 = load <8 x i32>, ptr %112, align 4
  %114 = inttoptr i64 %111 to ptr
  store <8 x i32> %113, ptr %114, align 4
  %115 = icmp samesign ugt i64 %105, 1
  br i1 %115, label %104, label %88
116:
  %117 = shl nsw i64 %98, 2
  %118 = add nsw i64 %96, %117
  store i64 %118, ptr %90, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %89, i64 0)
  %119 = load i64, ptr %7, align 8
  %120 = add i64 %1, 40
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %136, label %18
124:
  %125 = phi i64 [ %128, %124 ], [ 0, %88 ]
  %126 = phi i64 [ %127, %124 ], [ %100, %88 ]
  %127 = add nsw i64 %126, -1
  %128 = add nuw i64 %125, 8
  %129 = shl nsw i64 %125, 2
  %130 = add nsw i64 %97, %129
  %131 = add nsw i64 %129, %96
  %132 = inttoptr i64 %130 to ptr
  %133 = load <8 x i32>, ptr %132, align 4
  %134 = inttoptr i64 %131 to ptr
  store <8 x i32> %133, ptr %134, align 4
  %135 = icmp samesign ugt i64 %126, 1
  br i1 %135, label %124, label %116
136:
  store i64 %22, ptr %35, align 8
  %137 = shl i64 %119, 32
  %138 = or disjoint i64 %137, 22
  store i64 %138, ptr %33, align 8
  br label %18
}
define i64 @insert(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @12(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @remove(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = shl i64 %2, 32
  %8 = or i64 %7, %1
  %9 = add nsw i64 %0, 35914240
  %10 = xor i64 %8, -7046029254386353131
  %11 = zext i64 %10 to i128
  %12 = mul nuw i128 %11, 15485907386658061705
  %13 = lshr i128 %12, 64
  %14 = xor i128 %13, %12
  %15 = trunc i128 %14 to i64
  %16 = and i64 %15, 32752
  %17 = add nsw i64 %9, %16
  %18 = add i64 %17, 8
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = inttoptr i64 %17 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = and i64 %20, 4294967295
  %24 = icmp ne i64 %22, %8
  %25 = icmp ne i64 %23, 26
  %26 = or i1 %24, %25
  %27 = lshr i64 %20, 32
  %28 = icmp eq i64 %27, 0
  %29 = or i1 %28, %26
  br i1 %29, label %30, label %150
30:
  %31 = and i64 %1, 7
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %38, label %33
33:
  %34 = add i64 %0, 40
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = or i64 %36, 1
  store i64 %37, ptr %35, align 8
  br label %150
38:
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %1, i64 %2)
  %39 = load i64, ptr %5, align 8
  %40 = icmp slt i64 %39, 0
  %41 = add i64 %0, 32
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl nsw i64 %1, 1
  br i1 %40, label %45, label %80
45:
  %46 = add nsw i64 %43, %44
  %47 = add i64 %46, 4
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = zext i32 %49 to i64
  %51 = and i64 %2, 1
  %52 = icmp ne i64 %51, 0
  %53 = and i64 %2, 255
  %54 = icmp eq i64 %53, 10
  %55 = or i1 %52, %54
  %56 = and i64 %2, 2
  %57 = icmp eq i64 %56, 0
  %58 = select i1 %57, i64 4, i64 255
  %59 = and i64 %58, %2
  %60 = select i1 %55, i64 1, i64 %59
  %61 = icmp eq i64 %60, %50
  %62 = icmp eq i32 %49, 14
  %63 = or i1 %62, %61
  %64 = icmp eq i64 %60, 14
  %65 = or i1 %64, %63
  br i1 %65, label %71, label %66
66:
  %67 = add i64 %0, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = or i64 %69, 1
  store i64 %70, ptr %68, align 8
  br label %89
71:
  %72 = and i64 %2, 3
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %74, label %89
74:
  %75 = add nsw i64 %46, 8
  %76 = inttoptr i64 %46 to ptr
  %77 = load i32, ptr %76, align 4
  %78 = lshr i32 %77, 1
  %79 = zext nneg i32 %78 to i64
  call fastcc void @3(ptr %4, i64 %0, i64 %75, i64 %79, i64 %2)
  br label %89
80:
  %81 = or disjoint i64 %44, 8
  %82 = add i64 %43, %81
  %83 = add i64 %0, 48
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = add nuw i64 %39, 7
  %87 = lshr i64 %86, 3
  %88 = icmp eq i64 %87, 0
  br i1 %88, label %97, label %115
89:
  %90 = add i64 %0, 40
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %94, label %150
94:
  store i64 %8, ptr %21, align 8
  %95 = shl i64 %1, 32
  %96 = or disjoint i64 %95, 26
  store i64 %96, ptr %19, align 8
  br label %150
97:
  %98 = shl i64 %39, 2
  %99 = add nsw i64 %85, %98
  store i64 %99, ptr %84, align 8
  %100 = add i64 %98, 4
  %101 = add nsw i64 %100, %82
  %102 = load i64, ptr %42, align 8
  %103 = add nsw i64 %102, %44
  %104 = inttoptr i64 %103 to ptr
  %105 = load i32, ptr %104, align 4
  %106 = lshr i32 %105, 1
  %107 = zext nneg i32 %106 to i64
  %108 = xor i64 %39, -1
  %109 = add nsw i64 %107, %108
  %110 = add nuw nsw i64 %109, 7
  %111 = lshr i64 %110, 3
  %112 = icmp slt i64 %109, 1
  %113 = icmp eq i64 %111, 0
  %114 = select i1 %112, i1 true, i1 %113
  br i1 %114, label %127, label %135
115:
  %116 = phi i64 [ %118, %115 ], [ %87, %80 ]
  %117 = phi i64 [ %119, %115 ], [ 0, %80 ]
  %118 = add nsw i64 %116, -1
  %119 = add nuw i64 %117, 8
  %120 = shl nsw i64 %117, 2
  %121 = add nsw i64 %120, %82
  %122 = add nsw i64 %120, %85
  %123 = inttoptr i64 %121 to ptr
  %124 = load <8 x i32>, ptr %123, align 4
  %125 = inttoptr i64 %122 to ptr
  store <8 x i32> %124, ptr %125, align 4
  %126 = icmp samesign ugt i64 %116, 1
  br i1 %126, label %115, label %97
127:
  %128 = shl nsw i64 %109, 2
  %129 = add nsw i64 %128, %99
  store i64 %129, ptr %84, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %0, i64 %85, i64 0)
  %130 = load i64, ptr %6, align 8
  %131 = add i64 %0, 40
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %147, label %150
135:
  %136 = phi i64 [ %138, %135 ], [ %111, %97 ]
  %137 = phi i64 [ %139, %135 ], [ 0, %97 ]
  %138 = add nsw i64 %136, -1
  %139 = add nuw i64 %137, 8
  %140 = shl nsw i64 %137, 2
  %141 = add nsw i64 %101, %140
  %142 = add nsw i64 %140, %99
  %143 = inttoptr i64 %141 to ptr
  %144 = load <8 x i32>, ptr %143, align 4
  %145 = inttoptr i64 %142 to ptr
  store <8 x i32> %144, ptr %145, align 4
  %146 = icmp samesign ugt i64 %136, 1
  br i1 %146, label %135, label %127
147:
  store i64 %8, ptr %21, align 8
  %148 = shl i64 %130, 32
  %149 = or disjoint i64 %148, 26
  store i64 %149, ptr %19, align 8
  br label %150
150:
  %151 = phi i64 [ %1, %94 ], [ %27, %3 ], [ 0, %33 ], [ %1, %89 ], [ %130, %127 ], [ %130, %147 ]
  ret i64 %151
}
define internal fastcc void @13(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = or i64 %3, %2
  %9 = and i64 %8, 7
  %10 = icmp eq i64 %9, 0
  br i1 %10, label %16, label %11
11:
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = or i64 %14, 1
  store i64 %15, ptr %13, align 8
  br label %40
16:
  %17 = add i64 %1, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl nsw i64 %2, 1
  %21 = add nsw i64 %19, %20
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = lshr i32 %23, 1
  %25 = shl nsw i64 %3, 1
  %26 = add nsw i64 %19, %25
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = lshr i32 %28, 1
  %30 = icmp samesign ult i32 %24, %29
  %31 = select i1 %30, i64 %2, i64 %3
  %32 = select i1 %30, i64 %3, i64 %2
  %33 = icmp eq i64 %3, %2
  br i1 %33, label %40, label %34
34:
  %35 = shl nsw i64 %31, 1
  %36 = add nsw i64 %35, %19
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = icmp ult i32 %38, 2
  br i1 %39, label %40, label %99
40:
  %41 = phi i64 [ %63, %42 ], [ 0, %72 ], [ %106, %101 ], [ 0, %11 ], [ %32, %16 ], [ %32, %34 ], [ %94, %77 ], [ %94, %107 ]
  store i64 %41, ptr %0, align 8
  ret void
42:
  %43 = shl i64 %31, 32
  %44 = or i64 %43, %32
  %45 = add nsw i64 %1, 35652096
  %46 = xor i64 %44, -7046029254386353131
  %47 = zext i64 %46 to i128
  %48 = mul nuw i128 %47, 15485907386658061709
  %49 = lshr i128 %48, 64
  %50 = xor i128 %49, %48
  %51 = trunc i128 %50 to i64
  %52 = and i64 %51, 262128
  %53 = add nsw i64 %45, %52
  %54 = add i64 %53, 8
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = inttoptr i64 %53 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = and i64 %56, 4294967295
  %60 = icmp ne i64 %58, %44
  %61 = icmp ne i64 %59, 30
  %62 = or i1 %60, %61
  %63 = lshr i64 %56, 32
  %64 = icmp eq i64 %63, 0
  %65 = or i1 %64, %62
  br i1 %65, label %66, label %40
66:
  %67 = shl nsw i64 %32, 1
  %68 = add nsw i64 %67, %19
  %69 = inttoptr i64 %68 to ptr
  %70 = load i32, ptr %69, align 4
  %71 = icmp ugt i32 %70, 33554433
  br i1 %71, label %72, label %77
72:
  %73 = add i64 %1, 40
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = or i64 %75, 1
  store i64 %76, ptr %74, align 8
  br label %40
77:
  %78 = add i64 %1, 48
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add nsw i64 %68, 8
  %82 = shl nuw nsw i32 %70, 1
  %83 = and i32 %82, 134217724
  %84 = zext nneg i32 %83 to i64
  %85 = add nsw i64 %81, %84
  %86 = add nsw i64 %36, 8
  %87 = lshr i32 %38, 1
  %88 = zext nneg i32 %87 to i64
  %89 = shl nuw nsw i64 %88, 2
  %90 = add nsw i64 %89, %86
  store i64 0, ptr %6, align 8
  call fastcc void @9(ptr %6, i64 %1, i64 %81, i64 %85, i64 %86, i64 %90, i64 %80)
  %91 = load i64, ptr %6, align 8
  %92 = sub nsw i64 %91, %80
  %93 = ashr i64 %92, 2
  store i64 0, ptr %7, align 8
  call fastcc void @8(ptr %7, i64 %1, i64 %80, i64 %80, i64 %93)
  %94 = load i64, ptr %7, align 8
  %95 = add i64 %1, 40
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = icmp eq i64 %97, 0
  br i1 %98, label %107, label %40
99:
  %100 = icmp ult i32 %38, 4
  br i1 %100, label %101, label %42
101:
  %102 = add nsw i64 %36, 8
  %103 = inttoptr i64 %102 to ptr
  %104 = load i32, ptr %103, align 4
  %105 = zext i32 %104 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @12(ptr %5, i64 %1, i64 %32, i64 %105)
  %106 = load i64, ptr %5, align 8
  br label %40
107:
  store i64 %44, ptr %57, align 8
  %108 = shl i64 %94, 32
  %109 = or disjoint i64 %108, 30
  store i64 %109, ptr %55, align 8
  br label %40
}
define i64 @union(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  call fastcc void @13(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @14(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  %9 = shl i64 %3, 32
  %10 = or i64 %9, %2
  %11 = add nsw i64 %1, 35652096
  %12 = xor i64 %10, -7046029254386353131
  %13 = zext i64 %12 to i128
  %14 = xor i64 %4, -2960836687051489901
  %15 = zext i64 %14 to i128
  %16 = mul nuw i128 %13, %15
  %17 = lshr i128 %16, 64
  %18 = xor i128 %17, %16
  %19 = trunc i128 %18 to i64
  %20 = and i64 %19, 262128
  %21 = add nsw i64 %11, %20
  %22 = add i64 %21, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %21 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = and i64 %24, 4294967295
  %28 = icmp ne i64 %26, %10
  %29 = icmp ne i64 %27, %4
  %30 = or i1 %28, %29
  %31 = lshr i64 %24, 32
  %32 = icmp eq i64 %31, 0
  %33 = or i1 %32, %30
  br i1 %33, label %36, label %34
34:
  %35 = phi i64 [ %31, %5 ], [ 0, %40 ], [ %131, %129 ], [ %131, %146 ]
  store i64 %35, ptr %0, align 8
  ret void
36:
  %37 = or i64 %3, %2
  %38 = and i64 %37, 7
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %45, label %40
40:
  %41 = add i64 %1, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = or i64 %43, 1
  store i64 %44, ptr %42, align 8
  br label %34
45:
  %46 = add i64 %1, 48
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %1, 32
  %50 = inttoptr i64 %49 to ptr
  %51 = shl nsw i64 %2, 1
  %52 = load i64, ptr %50, align 8
  %53 = add nsw i64 %52, %51
  %54 = inttoptr i64 %53 to ptr
  %55 = load i32, ptr %54, align 4
  %56 = lshr i32 %55, 1
  %57 = icmp eq i32 %56, 0
  br i1 %57, label %58, label %61
58:
  %59 = add i64 %1, 40
  %60 = inttoptr i64 %59 to ptr
  br label %129
61:
  %62 = zext nneg i32 %56 to i64
  %63 = add i64 %51, 8
  %64 = shl nsw i64 %3, 1
  %65 = add i64 %1, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = icmp ne i64 %4, 34
  br label %134
68:
  %69 = load i64, ptr %50, align 8
  %70 = add nsw i64 %69, %64
  %71 = add i64 %70, 4
  %72 = inttoptr i64 %71 to ptr
  %73 = load i32, ptr %72, align 4
  %74 = zext i32 %73 to i64
  %75 = and i32 %142, 1
  %76 = icmp ne i32 %75, 0
  %77 = and i64 %143, 255
  %78 = icmp eq i64 %77, 10
  %79 = or i1 %76, %78
  %80 = and i32 %142, 2
  %81 = icmp eq i32 %80, 0
  %82 = select i1 %81, i64 4, i64 255
  %83 = and i64 %82, %143
  %84 = select i1 %79, i64 1, i64 %83
  %85 = icmp eq i64 %84, %74
  %86 = icmp eq i32 %73, 14
  %87 = or i1 %86, %85
  %88 = icmp eq i64 %84, 14
  %89 = or i1 %88, %87
  br i1 %89, label %93, label %90
90:
  %91 = load i64, ptr %66, align 8
  %92 = or i64 %91, 1
  store i64 %92, ptr %66, align 8
  br label %121
93:
  %94 = and i64 %143, 3
  %95 = icmp eq i64 %94, 0
  br i1 %95, label %96, label %121
96:
  %97 = add nsw i64 %70, 8
  %98 = inttoptr i64 %70 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = lshr i32 %99, 1
  %101 = icmp eq i32 %100, 0
  br i1 %101, label %120, label %102
102:
  %103 = zext nneg i32 %100 to i64
  br label %104
104:
  %105 = phi i64 [ %118, %104 ], [ 0, %102 ]
  %106 = phi i64 [ %117, %104 ], [ %103, %102 ]
  %107 = add nsw i64 %106, %105
  %108 = ashr i64 %107, 1
  %109 = shl i64 %108, 2
  %110 = add i64 %97, %109
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = zext i32 %112 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %113, i64 %143)
  %114 = load i64, ptr %6, align 8
  %115 = icmp slt i64 %114, 0
  %116 = add nsw i64 %108, 1
  %117 = select i1 %115, i64 %106, i64 %108
  %118 = select i1 %115, i64 %116, i64 %105
  %119 = icmp slt i64 %118, %117
  br i1 %119, label %104, label %120
120:
  br label %121
121:
  %122 = xor i1 %67, %145
  br i1 %122, label %123, label %127
123:
  %124 = load i64, ptr %47, align 8
  %125 = inttoptr i64 %124 to ptr
  store i32 %142, ptr %125, align 4
  %126 = add nsw i64 %124, 4
  store i64 %126, ptr %47, align 8
  br label %127
127:
  %128 = icmp eq i64 %136, %62
  br i1 %128, label %129, label %134
129:
  %130 = phi ptr [ %60, %58 ], [ %66, %127 ]
  store i64 0, ptr %8, align 8
  call fastcc void @6(ptr %8, i64 %1, i64 %48, i64 0)
  %131 = load i64, ptr %8, align 8
  %132 = load i64, ptr %130, align 8
  %133 = icmp eq i64 %132, 0
  br i1 %133, label %146, label %34
134:
  %135 = phi i64 [ 0, %61 ], [ %136, %127 ]
  %136 = add nuw nsw i64 %135, 1
  %137 = shl i64 %135, 2
  %138 = load i64, ptr %50, align 8
  %139 = add i64 %63, %137
  %140 = add i64 %139, %138
  %141 = inttoptr i64 %140 to ptr
  %142 = load i32, ptr %141, align 4
  %143 = zext i32 %142 to i64
  store i64 0, ptr %7, align 8
  call fastcc void @2(ptr %7, i64 %1, i64 %3, i64 %143)
  %144 = load i64, ptr %7, align 8
  %145 = icmp sgt i64 %144, -1
  br i1 %145, label %121, label %68
146:
  store i64 %10, ptr %25, align 8
  %147 = shl i64 %131, 32
  %148 = or disjoint i64 %147, %4
  store i64 %148, ptr %23, align 8
  br label %34
}
define i64 @intersection(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @14(ptr %4, i64 %0, i64 %1, i64 %2, i64 34)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @difference(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @14(ptr %4, i64 %0, i64 %1, i64 %2, i64 38)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @is_subset(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = or i64 %2, %1
  %7 = and i64 %6, 7
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %14, label %9
9:
  %10 = add i64 %0, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %11, align 8
  br label %95
14:
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = shl nsw i64 %1, 1
  %18 = load i64, ptr %16, align 8
  %19 = add nsw i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = lshr i32 %21, 1
  %23 = zext nneg i32 %22 to i64
  %24 = add i64 %17, 8
  br label %25
25:
  %26 = phi i64 [ 0, %14 ], [ %85, %84 ]
  %27 = icmp eq i64 %26, %23
  br i1 %27, label %95, label %84
28:
  %29 = load i64, ptr %16, align 8
  %30 = shl nsw i64 %2, 1
  %31 = add nsw i64 %29, %30
  %32 = add i64 %31, 4
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = zext i32 %34 to i64
  %36 = and i32 %91, 1
  %37 = icmp ne i32 %36, 0
  %38 = and i64 %92, 255
  %39 = icmp eq i64 %38, 10
  %40 = or i1 %37, %39
  %41 = and i32 %91, 2
  %42 = icmp eq i32 %41, 0
  %43 = select i1 %42, i64 4, i64 255
  %44 = and i64 %43, %92
  %45 = select i1 %40, i64 1, i64 %44
  %46 = icmp eq i64 %45, %35
  %47 = icmp eq i32 %34, 14
  %48 = or i1 %47, %46
  %49 = icmp eq i64 %45, 14
  %50 = or i1 %49, %48
  br i1 %50, label %56, label %51
51:
  %52 = add i64 %0, 40
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = or i64 %54, 1
  store i64 %55, ptr %53, align 8
  br label %95
56:
  %57 = and i64 %92, 3
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %59, label %95
59:
  %60 = add nsw i64 %31, 8
  %61 = inttoptr i64 %31 to ptr
  %62 = load i32, ptr %61, align 4
  %63 = lshr i32 %62, 1
  %64 = icmp eq i32 %63, 0
  br i1 %64, label %83, label %65
65:
  %66 = zext nneg i32 %63 to i64
  br label %67
67:
  %68 = phi i64 [ %81, %67 ], [ 0, %65 ]
  %69 = phi i64 [ %80, %67 ], [ %66, %65 ]
  %70 = add nsw i64 %69, %68
  %71 = ashr i64 %70, 1
  %72 = shl i64 %71, 2
  %73 = add i64 %60, %72
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = zext i32 %75 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %76, i64 %92)
  %77 = load i64, ptr %4, align 8
  %78 = icmp slt i64 %77, 0
  %79 = add nsw i64 %71, 1
  %80 = select i1 %78, i64 %69, i64 %71
  %81 = select i1 %78, i64 %79, i64 %68
  %82 = icmp slt i64 %81, %80
  br i1 %82, label %67, label %83
83:
  br label %95
84:
  %85 = add nuw nsw i64 %26, 1
  %86 = shl i64 %26, 2
  %87 = load i64, ptr %16, align 8
  %88 = add i64 %24, %86
  %89 = add i64 %88, %87
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = zext i32 %91 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %2, i64 %92)
  %93 = load i64, ptr %5, align 8
  %94 = icmp slt i64 %93, 0
  br i1 %94, label %28, label %25
95:
  %96 = phi i64 [ 0, %56 ], [ 0, %9 ], [ 0, %51 ], [ 0, %83 ], [ 1, %25 ]
  ret i64 %96
}
define i64 @select(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = and i64 %1, 7
  %9 = icmp ne i64 %8, 0
  %10 = icmp eq i64 %1, 0
  %11 = or i1 %10, %9
  br i1 %11, label %12, label %17
12:
  %13 = icmp ne i64 %8, 1
  %14 = icmp eq i64 %4, 0
  %15 = select i1 %13, i1 true, i1 %14
  %16 = select i1 %15, i64 0, i64 %1
  br label %194
17:
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = shl nsw i64 %1, 1
  %21 = load i64, ptr %19, align 8
  %22 = add nsw i64 %21, %20
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = icmp ult i32 %24, 2
  br i1 %25, label %194, label %26
26:
  %27 = shl i64 %3, 32
  %28 = or i64 %27, %1
  %29 = add nsw i64 %0, 35652096
  %30 = xor i64 %28, -7046029254386353131
  %31 = zext i64 %30 to i128
  %32 = xor i64 %2, -2960836687051489901
  %33 = zext i64 %32 to i128
  %34 = mul nuw i128 %31, %33
  %35 = lshr i128 %34, 64
  %36 = xor i128 %35, %34
  %37 = trunc i128 %36 to i64
  %38 = and i64 %37, 262128
  %39 = add nsw i64 %29, %38
  %40 = add i64 %39, 8
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = inttoptr i64 %39 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = and i64 %42, 4294967295
  %46 = icmp ne i64 %44, %28
  %47 = icmp ne i64 %45, %2
  %48 = or i1 %46, %47
  %49 = lshr i64 %42, 32
  %50 = icmp eq i64 %49, 0
  %51 = or i1 %50, %48
  br i1 %51, label %52, label %194
52:
  %53 = add i64 %0, 48
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = and i64 %3, 1
  %57 = icmp ne i64 %56, 0
  %58 = and i64 %3, 255
  %59 = icmp eq i64 %58, 10
  %60 = or i1 %57, %59
  %61 = and i64 %3, 2
  %62 = icmp eq i64 %61, 0
  %63 = select i1 %62, i64 4, i64 255
  %64 = and i64 %63, %3
  %65 = select i1 %60, i64 1, i64 %64
  %66 = add nsw i64 %22, 8
  %67 = lshr i32 %24, 1
  %68 = zext nneg i32 %67 to i64
  %69 = trunc i64 %2 to i32
  %70 = insertelement <8 x i32> poison, i32 %69, i64 0
  %71 = shufflevector <8 x i32> %70, <8 x i32> poison, <8 x i32> zeroinitializer
  %72 = icmp eq i64 %3, 0
  %73 = icmp eq i64 %65, 14
  %74 = and i64 %3, 3
  %75 = icmp eq i64 %74, 0
  %76 = add i64 %0, 40
  %77 = inttoptr i64 %76 to ptr
  br label %170
78:
  %79 = add i64 %182, 4
  %80 = inttoptr i64 %79 to ptr
  %81 = load i32, ptr %80, align 4
  %82 = zext i32 %81 to i64
  %83 = icmp eq i64 %173, %82
  br i1 %83, label %112, label %84
84:
  %85 = load i64, ptr %19, align 8
  %86 = shl nuw nsw i64 %82, 1
  %87 = add nsw i64 %85, %86
  %88 = add nsw i64 %87, 8
  %89 = inttoptr i64 %87 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = lshr i32 %90, 1
  %92 = zext nneg i32 %91 to i64
  br label %93
93:
  %94 = phi i64 [ 0, %84 ], [ %107, %106 ]
  %95 = shl nsw i64 %94, 2
  %96 = add nsw i64 %88, %95
  %97 = inttoptr i64 %96 to ptr
  %98 = load <8 x i32>, ptr %97, align 4
  %99 = icmp eq <8 x i32> %98, %71
  %100 = bitcast <8 x i1> %99 to i8
  %101 = icmp eq i8 %100, 0
  br i1 %101, label %106, label %102
102:
  %103 = tail call i8 @llvm.cttz.i8(i8 %100, i1 true)
  %104 = zext nneg i8 %103 to i64
  %105 = or disjoint i64 %94, %104
  br label %109
106:
  %107 = add nuw nsw i64 %94, 8
  %108 = icmp samesign ult i64 %107, %92
  br i1 %108, label %93, label %109
109:
  %110 = phi i64 [ %105, %102 ], [ %107, %106 ]
  %111 = icmp slt i64 %110, %92
  br i1 %111, label %112, label %145
112:
  %113 = phi i64 [ %173, %78 ], [ %82, %109 ]
  %114 = phi i64 [ %172, %78 ], [ %110, %109 ]
  %115 = icmp sgt i64 %114, -1
  br i1 %115, label %116, label %145
116:
  %117 = add nsw i64 %182, 8
  %118 = shl i64 %114, 2
  %119 = add i64 %117, %118
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = zext i32 %121 to i64
  %123 = icmp eq i32 %121, 0
  %124 = select i1 %123, i1 true, i1 %72
  br i1 %124, label %145, label %125
125:
  %126 = and i64 %122, 1
  %127 = icmp ne i64 %126, 0
  %128 = and i64 %122, 255
  %129 = icmp eq i64 %128, 10
  %130 = or i1 %127, %129
  %131 = and i64 %122, 2
  %132 = icmp eq i64 %131, 0
  %133 = select i1 %132, i64 4, i64 255
  %134 = and i64 %133, %122
  %135 = select i1 %130, i64 1, i64 %134
  %136 = icmp eq i64 %135, %65
  %137 = icmp eq i64 %135, 14
  %138 = or i1 %136, %137
  %139 = or i1 %73, %138
  br i1 %139, label %140, label %145
140:
  br i1 %75, label %141, label %154
141:
  %142 = load i64, ptr %77, align 8
  store i64 0, ptr %77, align 8
  call fastcc void @4(ptr %6, i64 %0, i64 %122, i64 %3)
  %143 = load i64, ptr %77, align 8
  %144 = icmp eq i64 %143, 0
  store i64 %142, ptr %77, align 8
  br i1 %144, label %154, label %147
145:
  %146 = load i64, ptr %77, align 8
  br label %147
147:
  %148 = phi i64 [ %146, %145 ], [ %142, %141 ]
  %149 = or disjoint i64 %1, 1
  %150 = icmp eq i64 %148, 0
  br i1 %150, label %151, label %194
151:
  store i64 %28, ptr %43, align 8
  %152 = shl i64 %149, 32
  %153 = or i64 %152, %2
  store i64 %153, ptr %41, align 8
  br label %194
154:
  %155 = shl i64 %171, 2
  %156 = add i64 %155, %55
  %157 = inttoptr i64 %156 to ptr
  store i32 %179, ptr %157, align 4
  %158 = icmp eq i64 %3, %122
  %159 = zext i1 %158 to i64
  %160 = add nuw nsw i64 %171, %159
  %161 = icmp eq i64 %175, %68
  br i1 %161, label %162, label %170
162:
  %163 = icmp eq i64 %160, %68
  br i1 %163, label %164, label %185
164:
  %165 = load i64, ptr %77, align 8
  %166 = icmp eq i64 %165, 0
  br i1 %166, label %167, label %194
167:
  store i64 %28, ptr %43, align 8
  %168 = shl i64 %1, 32
  %169 = or i64 %2, %168
  store i64 %169, ptr %41, align 8
  br label %194
170:
  %171 = phi i64 [ 0, %52 ], [ %160, %154 ]
  %172 = phi i64 [ -1, %52 ], [ %114, %154 ]
  %173 = phi i64 [ 0, %52 ], [ %113, %154 ]
  %174 = phi i64 [ 0, %52 ], [ %175, %154 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = shl i64 %174, 2
  %177 = add i64 %66, %176
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = zext i32 %179 to i64
  %181 = shl nuw nsw i64 %180, 1
  %182 = add nsw i64 %181, %21
  %183 = and i64 %180, 7
  %184 = icmp eq i64 %183, 4
  br i1 %184, label %78, label %145
185:
  %186 = shl nsw i64 %160, 2
  %187 = add nsw i64 %186, %55
  store i64 %187, ptr %54, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %0, i64 %55, i64 0)
  %188 = load i64, ptr %7, align 8
  %189 = load i64, ptr %77, align 8
  %190 = icmp eq i64 %189, 0
  br i1 %190, label %191, label %194
191:
  store i64 %28, ptr %43, align 8
  %192 = shl i64 %188, 32
  %193 = or i64 %192, %2
  store i64 %193, ptr %41, align 8
  br label %194
194:
  %195 = phi i64 [ %1, %167 ], [ %149, %151 ], [ %49, %26 ], [ %1, %17 ], [ %16, %12 ], [ %149, %147 ], [ %1, %164 ], [ %188, %185 ], [ %188, %191 ]
  ret i64 %195
}
define i64 @flatten(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %77
11:
  %12 = add i64 %0, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = shl nsw i64 %1, 1
  %18 = load i64, ptr %16, align 8
  %19 = add nsw i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = lshr i32 %21, 1
  %23 = icmp eq i32 %22, 0
  br i1 %23, label %43, label %24
24:
  %25 = zext nneg i32 %22 to i64
  %26 = or disjoint i64 %17, 8
  br label %45
27:
  store i64 %14, ptr %13, align 8
  %28 = add i64 %0, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = or i64 %30, 1
  store i64 %31, ptr %29, align 8
  br label %77
32:
  %33 = shl nuw nsw i64 %55, 1
  %34 = add nsw i64 %33, %50
  %35 = add nsw i64 %34, 8
  %36 = inttoptr i64 %34 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = lshr i32 %37, 1
  %39 = zext nneg i32 %38 to i64
  %40 = add nuw nsw i64 %39, 7
  %41 = lshr i64 %40, 3
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %61, label %65
43:
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %0, i64 %14, i64 0)
  %44 = load i64, ptr %3, align 8
  br label %77
45:
  %46 = phi i64 [ %14, %24 ], [ %63, %61 ]
  %47 = phi i64 [ 0, %24 ], [ %48, %61 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = shl i64 %47, 2
  %50 = load i64, ptr %16, align 8
  %51 = add i64 %26, %49
  %52 = add i64 %51, %50
  %53 = inttoptr i64 %52 to ptr
  %54 = load i32, ptr %53, align 4
  %55 = zext i32 %54 to i64
  %56 = and i64 %55, 7
  %57 = icmp ne i64 %56, 0
  %58 = sub nsw i64 %46, %14
  %59 = icmp sgt i64 %58, 67108864
  %60 = select i1 %57, i1 true, i1 %59
  br i1 %60, label %27, label %32
61:
  %62 = shl nuw nsw i64 %39, 2
  %63 = add nsw i64 %62, %46
  store i64 %63, ptr %13, align 8
  %64 = icmp eq i64 %48, %25
  br i1 %64, label %43, label %45
65:
  %66 = phi i64 [ %68, %65 ], [ %41, %32 ]
  %67 = phi i64 [ %69, %65 ], [ 0, %32 ]
  %68 = add nsw i64 %66, -1
  %69 = add nuw nsw i64 %67, 8
  %70 = shl nsw i64 %67, 2
  %71 = add nsw i64 %35, %70
  %72 = add nsw i64 %70, %46
  %73 = inttoptr i64 %71 to ptr
  %74 = load <8 x i32>, ptr %73, align 4
  %75 = inttoptr i64 %72 to ptr
  store <8 x i32> %74, ptr %75, align 4
  %76 = icmp samesign ugt i64 %66, 1
  br i1 %76, label %65, label %61
77:
  %78 = phi i64 [ %44, %43 ], [ 0, %27 ], [ 0, %6 ]
  ret i64 %78
}
define internal fastcc void @15(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %2, 1
  %10 = add nsw i64 %8, %9
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = lshr i32 %12, 1
  %14 = zext nneg i32 %13 to i64
  %15 = sub nsw i64 %14, %3
  %16 = shl nsw i64 -1, %15
  %17 = xor i64 %16, -1
  %18 = shl nuw i64 1, %14
  %19 = icmp sgt i64 %18, %17
  br i1 %19, label %20, label %39
20:
  %21 = add i64 %1, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = icmp eq i32 %13, 0
  %24 = add i64 %9, 8
  %25 = load i64, ptr %22, align 8
  br label %26
26:
  %27 = phi i64 [ %37, %63 ], [ %25, %20 ]
  %28 = phi i64 [ %64, %63 ], [ %17, %20 ]
  br i1 %23, label %32, label %45
29:
  %30 = phi i64 [ %62, %54 ], [ %46, %45 ]
  %31 = icmp eq i64 %48, %14
  br i1 %31, label %32, label %45
32:
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %27, i64 0)
  %33 = load i64, ptr %5, align 8
  %34 = load i64, ptr %22, align 8
  %35 = trunc i64 %33 to i32
  %36 = inttoptr i64 %34 to ptr
  store i32 %35, ptr %36, align 4
  %37 = add nsw i64 %34, 4
  store i64 %37, ptr %22, align 8
  %38 = icmp eq i64 %28, 0
  br i1 %38, label %39, label %40
39:
  store ptr null, ptr %0, align 8
  ret void
40:
  %41 = sub nsw i64 0, %28
  %42 = and i64 %28, %41
  %43 = add nuw nsw i64 %42, %28
  %44 = icmp eq i64 %42, 0
  br i1 %44, label %63, label %66
45:
  %46 = phi i64 [ %30, %29 ], [ %27, %26 ]
  %47 = phi i64 [ %48, %29 ], [ 0, %26 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = xor i64 %47, -1
  %50 = add nsw i64 %49, %14
  %51 = shl nuw i64 1, %50
  %52 = and i64 %51, %28
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %54, label %29
54:
  %55 = load i64, ptr %7, align 8
  %56 = shl i64 %47, 2
  %57 = add i64 %24, %56
  %58 = add i64 %57, %55
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = inttoptr i64 %46 to ptr
  store i32 %60, ptr %61, align 4
  %62 = add nsw i64 %46, 4
  store i64 %62, ptr %22, align 8
  br label %29
63:
  %64 = phi i64 [ %71, %66 ], [ %43, %40 ]
  %65 = icmp slt i64 %64, %18
  br i1 %65, label %26, label %39
66:
  %67 = xor i64 %43, %28
  %68 = lshr i64 %67, 2
  %69 = tail call i64 @llvm.cttz.i64(i64 %28, i1 true)
  %70 = lshr i64 %68, %69
  %71 = or i64 %70, %43
  br label %63
}
define i64 @powerset(i64 %0, i64 %1) nounwind {
  %3 = alloca ptr, align 8
  %4 = alloca i64, align 8
  %5 = add nsw i64 %0, 35652096
  %6 = xor i64 %1, -7046029254386353131
  %7 = zext i64 %6 to i128
  %8 = mul nuw i128 %7, 15485907386658061737
  %9 = lshr i128 %8, 64
  %10 = xor i128 %9, %8
  %11 = trunc i128 %10 to i64
  %12 = and i64 %11, 262128
  %13 = add nsw i64 %5, %12
  %14 = add i64 %13, 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = inttoptr i64 %13 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = and i64 %16, 4294967295
  %20 = icmp ne i64 %18, %1
  %21 = icmp ne i64 %19, 58
  %22 = or i1 %20, %21
  %23 = lshr i64 %16, 32
  %24 = icmp eq i64 %23, 0
  %25 = or i1 %24, %22
  br i1 %25, label %26, label %68
26:
  %27 = and i64 %1, 7
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %34, label %29
29:
  %30 = add i64 %0, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = or i64 %32, 1
  store i64 %33, ptr %31, align 8
  br label %68
34:
  %35 = add i64 %0, 32
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = shl nsw i64 %1, 1
  %39 = add nsw i64 %37, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = icmp ugt i32 %41, 49
  br i1 %42, label %43, label %48
43:
  %44 = add i64 %0, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %68
48:
  %49 = lshr i32 %41, 1
  %50 = add i64 %0, 48
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add nuw nsw i32 %49, 1
  %54 = zext nneg i32 %53 to i64
  br label %61
55:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %52, i64 0)
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %0, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %65, label %68
61:
  %62 = phi i64 [ 0, %48 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  call fastcc void @15(ptr %3, i64 %0, i64 %1, i64 %62)
  %64 = icmp eq i64 %63, %54
  br i1 %64, label %55, label %61
65:
  store i64 %1, ptr %17, align 8
  %66 = shl i64 %56, 32
  %67 = or disjoint i64 %66, 58
  store i64 %67, ptr %15, align 8
  br label %68
68:
  %69 = phi i64 [ %23, %2 ], [ 0, %43 ], [ 0, %29 ], [ %56, %55 ], [ %56, %65 ]
  ret i64 %69
}
define i64 @subsets_of_size(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca i64, align 8
  %6 = and i64 %1, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 7
  %9 = icmp eq i64 %8, 0
  %10 = select i1 %7, i1 %9, i1 false
  br i1 %10, label %11, label %20
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = shl nsw i64 %2, 1
  %15 = load i64, ptr %13, align 8
  %16 = add nsw i64 %15, %14
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = icmp ugt i32 %18, 123
  br i1 %19, label %20, label %25
20:
  %21 = add i64 %0, 40
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = or i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %62
25:
  %26 = lshr i32 %18, 1
  %27 = zext nneg i32 %26 to i64
  %28 = add i64 %0, 48
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = shl i64 %1, 32
  %32 = ashr i64 %31, 33
  %33 = icmp slt i64 %32, 0
  %34 = icmp sgt i64 %32, %27
  %35 = select i1 %33, i1 true, i1 %34
  br i1 %35, label %46, label %48
36:
  %37 = phi i64 [ 0, %48 ], [ %53, %51 ]
  %38 = phi i64 [ %50, %48 ], [ %52, %51 ]
  %39 = phi i64 [ 1, %48 ], [ %59, %51 ]
  %40 = icmp sgt i64 %38, 0
  br i1 %40, label %51, label %61
41:
  %42 = add i64 %0, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = or i64 %44, 1
  store i64 %45, ptr %43, align 8
  br label %62
46:
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %30, i64 0)
  %47 = load i64, ptr %5, align 8
  br label %62
48:
  %49 = sub nsw i64 %27, %32
  %50 = tail call i64 @llvm.smin.i64(i64 %49, i64 %32)
  br label %36
51:
  %52 = add nsw i64 %38, -1
  %53 = add nuw nsw i64 %37, 1
  %54 = sub nsw i64 %27, %37
  %55 = mul nsw i64 %39, %54
  %56 = sdiv i64 %55, %53
  %57 = srem i64 %55, %53
  %58 = ashr i64 %57, 63
  %59 = add i64 %58, %56
  %60 = icmp sgt i64 %59, 16777216
  br i1 %60, label %41, label %36
61:
  call fastcc void @15(ptr %4, i64 %0, i64 %2, i64 %32)
  br label %46
62:
  %63 = phi i64 [ %47, %46 ], [ 0, %41 ], [ 0, %20 ]
  ret i64 %63
}
define internal fastcc void @16(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = sub nsw i64 %9, %2
  %11 = ashr i64 %10, 2
  %12 = icmp slt i64 %11, 1
  br i1 %12, label %29, label %13
13:
  %14 = add i64 %1, 32
  %15 = inttoptr i64 %14 to ptr
  br label %55
16:
  %17 = add i64 %1, 40
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = or i64 %19, 1
  store i64 %20, ptr %18, align 8
  br label %21
21:
  %22 = phi i64 [ %56, %16 ], [ %75, %65 ]
  %23 = icmp sgt i64 %22, 16777216
  %24 = add i64 %1, 40
  %25 = inttoptr i64 %24 to ptr
  br i1 %23, label %36, label %26
26:
  %27 = load i64, ptr %25, align 8
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %40, label %36
29:
  %30 = add i64 %1, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %36
34:
  %35 = load i64, ptr %8, align 8
  br label %43
36:
  %37 = phi ptr [ %31, %29 ], [ %25, %26 ], [ %25, %21 ]
  store i64 %2, ptr %8, align 8
  %38 = load i64, ptr %37, align 8
  %39 = or i64 %38, 1
  store i64 %39, ptr %37, align 8
  br label %53
40:
  %41 = load i64, ptr %8, align 8
  %42 = icmp slt i64 %22, 1
  br i1 %42, label %50, label %43
43:
  %44 = phi i64 [ %35, %34 ], [ %41, %40 ]
  %45 = phi i64 [ 1, %34 ], [ %22, %40 ]
  %46 = tail call i64 @llvm.smax.i64(i64 %11, i64 0)
  %47 = add i64 %1, 32
  %48 = inttoptr i64 %47 to ptr
  %49 = and i64 %10, -4
  br label %77
50:
  %51 = phi i64 [ %41, %40 ], [ %44, %120 ]
  store i64 0, ptr %6, align 8
  call fastcc void @6(ptr %6, i64 %1, i64 %51, i64 0)
  %52 = load i64, ptr %6, align 8
  store i64 %2, ptr %8, align 8
  br label %53
53:
  %54 = phi i64 [ %52, %50 ], [ 0, %36 ]
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ 1, %13 ], [ %75, %65 ]
  %57 = phi i64 [ 0, %13 ], [ %66, %65 ]
  %58 = shl i64 %57, 2
  %59 = add i64 %58, %2
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = zext i32 %61 to i64
  %63 = and i64 %62, 7
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %65, label %16
65:
  %66 = add nuw nsw i64 %57, 1
  %67 = load i64, ptr %15, align 8
  %68 = shl nuw nsw i64 %62, 1
  %69 = add nsw i64 %67, %68
  %70 = inttoptr i64 %69 to ptr
  %71 = load i32, ptr %70, align 4
  %72 = lshr i32 %71, 1
  %73 = zext nneg i32 %72 to i64
  %74 = mul nuw nsw i64 %56, %73
  %75 = tail call i64 @llvm.smin.i64(i64 %74, i64 16777217)
  %76 = icmp eq i64 %66, %11
  br i1 %76, label %21, label %55
77:
  %78 = phi i64 [ %44, %43 ], [ %126, %120 ]
  %79 = phi i64 [ 0, %43 ], [ %80, %120 ]
  %80 = add nuw nsw i64 %79, 1
  br i1 %12, label %120, label %81
81:
  %82 = phi i64 [ %85, %117 ], [ %11, %77 ]
  %83 = phi i64 [ %118, %117 ], [ %79, %77 ]
  %84 = phi i64 [ %86, %117 ], [ %46, %77 ]
  %85 = add nsw i64 %82, -1
  %86 = add nsw i64 %84, -1
  %87 = shl i64 %85, 2
  %88 = add i64 %87, %2
  %89 = inttoptr i64 %88 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = zext i32 %90 to i64
  %92 = shl nuw nsw i64 %91, 1
  %93 = load i64, ptr %48, align 8
  %94 = add nsw i64 %92, %93
  %95 = add nsw i64 %94, 8
  %96 = inttoptr i64 %94 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = lshr i32 %97, 1
  %99 = icmp eq i32 %98, 0
  br i1 %99, label %112, label %100
100:
  %101 = trunc i64 %83 to i32
  %102 = urem i32 %101, %98
  %103 = zext nneg i32 %102 to i64
  %104 = shl nuw nsw i64 %103, 2
  %105 = add i64 %104, %95
  %106 = inttoptr i64 %105 to ptr
  %107 = load i32, ptr %106, align 4
  %108 = add i64 %87, %78
  %109 = inttoptr i64 %108 to ptr
  store i32 %107, ptr %109, align 4
  %110 = udiv i32 %101, %98
  %111 = zext i32 %110 to i64
  br label %117
112:
  %113 = inttoptr i64 %95 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = add i64 %87, %78
  %116 = inttoptr i64 %115 to ptr
  store i32 %114, ptr %116, align 4
  br label %117
117:
  %118 = phi i64 [ %111, %100 ], [ 0, %112 ]
  %119 = icmp sgt i64 %84, 1
  br i1 %119, label %81, label %120
120:
  %121 = add nsw i64 %78, %49
  store i64 %121, ptr %8, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %1, i64 %78, i64 %3)
  %122 = load i64, ptr %5, align 8
  %123 = load i64, ptr %8, align 8
  %124 = trunc i64 %122 to i32
  %125 = inttoptr i64 %123 to ptr
  store i32 %124, ptr %125, align 4
  %126 = add nsw i64 %123, 4
  store i64 %126, ptr %8, align 8
  %127 = icmp eq i64 %80, %45
  br i1 %127, label %50, label %77
}
define i64 @product(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @16(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @function_set(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = shl i64 %2, 32
  %6 = or i64 %5, %1
  %7 = add nsw i64 %0, 35652096
  %8 = xor i64 %6, -7046029254386353131
  %9 = zext i64 %8 to i128
  %10 = mul nuw i128 %9, 15485907386658061741
  %11 = lshr i128 %10, 64
  %12 = xor i128 %11, %10
  %13 = trunc i128 %12 to i64
  %14 = and i64 %13, 262128
  %15 = add nsw i64 %7, %14
  %16 = add i64 %15, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %15 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = and i64 %18, 4294967295
  %22 = icmp ne i64 %20, %6
  %23 = icmp ne i64 %21, 62
  %24 = or i1 %22, %23
  %25 = lshr i64 %18, 32
  %26 = icmp eq i64 %25, 0
  %27 = or i1 %26, %24
  br i1 %27, label %28, label %69
28:
  %29 = or i64 %2, %1
  %30 = and i64 %29, 7
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %37, label %32
32:
  %33 = add i64 %0, 40
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = or i64 %35, 1
  store i64 %36, ptr %34, align 8
  br label %69
37:
  %38 = add i64 %0, 48
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add i64 %0, 32
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl nsw i64 %1, 1
  %45 = add nsw i64 %43, %44
  %46 = inttoptr i64 %45 to ptr
  %47 = load i32, ptr %46, align 4
  %48 = lshr i32 %47, 1
  %49 = icmp eq i32 %48, 0
  br i1 %49, label %53, label %50
50:
  %51 = zext nneg i32 %48 to i64
  %52 = trunc i64 %2 to i32
  br label %59
53:
  store i64 0, ptr %4, align 8
  call fastcc void @16(ptr %4, i64 %0, i64 %40, i64 %1)
  %54 = load i64, ptr %4, align 8
  %55 = add i64 %0, 40
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %66, label %69
59:
  %60 = phi i64 [ %40, %50 ], [ %64, %59 ]
  %61 = phi i64 [ %51, %50 ], [ %62, %59 ]
  %62 = add nsw i64 %61, -1
  %63 = inttoptr i64 %60 to ptr
  store i32 %52, ptr %63, align 4
  %64 = add nsw i64 %60, 4
  store i64 %64, ptr %39, align 8
  %65 = icmp samesign ugt i64 %61, 1
  br i1 %65, label %59, label %53
66:
  store i64 %6, ptr %19, align 8
  %67 = shl i64 %54, 32
  %68 = or disjoint i64 %67, 62
  store i64 %68, ptr %17, align 8
  br label %69
69:
  %70 = phi i64 [ %25, %3 ], [ 0, %32 ], [ %54, %53 ], [ %54, %66 ]
  ret i64 %70
}
define i64 @make_function(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  br i1 %8, label %12, label %9
9:
  %10 = add i64 %0, 48
  %11 = inttoptr i64 %10 to ptr
  store i64 %1, ptr %11, align 8
  br label %14
12:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %1, i64 %2)
  %13 = load i64, ptr %4, align 8
  br label %14
14:
  %15 = phi i64 [ 0, %9 ], [ %13, %12 ]
  ret i64 %15
}
define internal fastcc void @17(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = add i64 %1, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = sub nsw i64 %8, %2
  %10 = lshr i64 %9, 1
  %11 = and i64 %10, 4294967294
  %12 = or disjoint i64 %11, 1
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %1, i64 3, i64 %12)
  %13 = add i64 %1, 40
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = icmp eq i64 %15, 0
  br i1 %16, label %18, label %17
17:
  store i64 %2, ptr %7, align 8
  br label %21
18:
  %19 = load i64, ptr %5, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %1, i64 %2, i64 %19)
  %20 = load i64, ptr %4, align 8
  br label %21
21:
  %22 = phi i64 [ 0, %17 ], [ %20, %18 ]
  store i64 %22, ptr %0, align 8
  ret void
}
define i64 @make_sequence(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = add i64 %0, 48
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = sub nsw i64 %7, %1
  %9 = lshr i64 %8, 1
  %10 = and i64 %9, 4294967294
  %11 = or disjoint i64 %10, 1
  store i64 0, ptr %4, align 8
  call fastcc void @11(ptr %4, i64 %0, i64 3, i64 %11)
  %12 = add i64 %0, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %17, label %16
16:
  store i64 %1, ptr %6, align 8
  br label %20
17:
  %18 = load i64, ptr %4, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @6(ptr %3, i64 %0, i64 %1, i64 %18)
  %19 = load i64, ptr %3, align 8
  br label %20
20:
  %21 = phi i64 [ 0, %16 ], [ %19, %17 ]
  ret i64 %21
}
define i64 @pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = shl i64 %2, 32
  %7 = or i64 %6, %1
  %8 = add nsw i64 %0, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061777
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 66
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %29, label %54
29:
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = trunc i64 %1 to i32
  %34 = inttoptr i64 %32 to ptr
  store i32 %33, ptr %34, align 4
  %35 = add nsw i64 %32, 4
  %36 = trunc i64 %2 to i32
  %37 = inttoptr i64 %35 to ptr
  store i32 %36, ptr %37, align 4
  %38 = add nsw i64 %32, 8
  store i64 %38, ptr %31, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %0, i64 3, i64 5)
  %39 = add i64 %0, 40
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %44, label %43
43:
  store i64 %32, ptr %31, align 8
  br label %47
44:
  %45 = load i64, ptr %5, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %32, i64 %45)
  %46 = load i64, ptr %4, align 8
  br label %47
47:
  %48 = phi i64 [ 0, %43 ], [ %46, %44 ]
  %49 = load i64, ptr %40, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %54
51:
  store i64 %7, ptr %20, align 8
  %52 = shl i64 %48, 32
  %53 = or disjoint i64 %52, 66
  store i64 %53, ptr %18, align 8
  br label %54
54:
  %55 = phi i64 [ %26, %3 ], [ %48, %47 ], [ %48, %51 ]
  ret i64 %55
}
define i64 @replace(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %0, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = shl nsw i64 %1, 1
  %10 = add nsw i64 %8, %9
  %11 = add nsw i64 %10, 8
  %12 = shl i64 %2, 2
  %13 = add i64 %11, %12
  %14 = inttoptr i64 %13 to ptr
  %15 = load i32, ptr %14, align 4
  %16 = zext i32 %15 to i64
  %17 = icmp eq i64 %3, %16
  br i1 %17, label %93, label %18
18:
  %19 = shl i64 %3, 32
  %20 = or i64 %19, %1
  %21 = add nsw i64 %0, 35914240
  %22 = xor i64 %20, -7046029254386353131
  %23 = zext i64 %22 to i128
  %24 = xor i64 %12, -2960836687051489901
  %25 = zext i64 %24 to i128
  %26 = mul nuw i128 %23, %25
  %27 = lshr i128 %26, 64
  %28 = xor i128 %27, %26
  %29 = trunc i128 %28 to i64
  %30 = and i64 %29, 32752
  %31 = add nsw i64 %21, %30
  %32 = add i64 %31, 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = inttoptr i64 %31 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = and i64 %34, 4294967295
  %38 = icmp ne i64 %36, %20
  %39 = icmp ne i64 %37, %12
  %40 = or i1 %38, %39
  %41 = lshr i64 %34, 32
  %42 = icmp eq i64 %41, 0
  %43 = or i1 %42, %40
  br i1 %43, label %44, label %93
44:
  %45 = add i64 %0, 48
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = inttoptr i64 %10 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = lshr i32 %49, 1
  %51 = zext nneg i32 %50 to i64
  %52 = add nuw nsw i64 %51, 7
  %53 = lshr i64 %52, 3
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %55, label %65
55:
  %56 = shl nuw nsw i64 %51, 2
  %57 = add nsw i64 %56, %47
  store i64 %57, ptr %46, align 8
  %58 = trunc i64 %3 to i32
  %59 = add i64 %47, %12
  %60 = inttoptr i64 %59 to ptr
  store i32 %58, ptr %60, align 4
  %61 = add i64 %0, 40
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %78, label %77
65:
  %66 = phi i64 [ %68, %65 ], [ %53, %44 ]
  %67 = phi i64 [ %69, %65 ], [ 0, %44 ]
  %68 = add nsw i64 %66, -1
  %69 = add nuw nsw i64 %67, 8
  %70 = shl nsw i64 %67, 2
  %71 = add nsw i64 %70, %11
  %72 = add nsw i64 %70, %47
  %73 = inttoptr i64 %71 to ptr
  %74 = load <8 x i32>, ptr %73, align 4
  %75 = inttoptr i64 %72 to ptr
  store <8 x i32> %74, ptr %75, align 4
  %76 = icmp samesign ugt i64 %66, 1
  br i1 %76, label %65, label %55
77:
  store i64 %47, ptr %46, align 8
  br label %86
78:
  %79 = add i64 %9, 4
  %80 = load i64, ptr %7, align 8
  %81 = add i64 %79, %80
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = zext i32 %83 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %47, i64 %84)
  %85 = load i64, ptr %5, align 8
  br label %86
86:
  %87 = phi i64 [ 0, %77 ], [ %85, %78 ]
  %88 = load i64, ptr %62, align 8
  %89 = icmp eq i64 %88, 0
  br i1 %89, label %90, label %93
90:
  store i64 %20, ptr %35, align 8
  %91 = shl i64 %87, 32
  %92 = or i64 %91, %12
  store i64 %92, ptr %33, align 8
  br label %93
93:
  %94 = phi i64 [ %41, %18 ], [ %1, %4 ], [ %87, %86 ], [ %87, %90 ]
  ret i64 %94
}
define noundef i64 @push_values(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 7
  %4 = icmp eq i64 %3, 4
  br i1 %4, label %10, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = or i64 %8, 1
  store i64 %9, ptr %7, align 8
  br label %42
10:
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = shl nsw i64 %1, 1
  %15 = add nsw i64 %13, %14
  %16 = add nsw i64 %15, 8
  %17 = inttoptr i64 %15 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = add i64 %0, 48
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add nuw nsw i64 %20, 7
  %25 = lshr i64 %24, 3
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %30
27:
  %28 = shl nuw nsw i64 %20, 2
  %29 = add nsw i64 %28, %23
  store i64 %29, ptr %22, align 8
  br label %42
30:
  %31 = phi i64 [ %33, %30 ], [ %25, %10 ]
  %32 = phi i64 [ %34, %30 ], [ 0, %10 ]
  %33 = add nsw i64 %31, -1
  %34 = add nuw nsw i64 %32, 8
  %35 = shl nsw i64 %32, 2
  %36 = add nsw i64 %16, %35
  %37 = add nsw i64 %35, %23
  %38 = inttoptr i64 %36 to ptr
  %39 = load <8 x i32>, ptr %38, align 4
  %40 = inttoptr i64 %37 to ptr
  store <8 x i32> %39, ptr %40, align 4
  %41 = icmp samesign ugt i64 %31, 1
  br i1 %41, label %30, label %27
42:
  ret i64 0
}
define i64 @singleton(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = shl i64 %2, 32
  %7 = or i64 %6, %1
  %8 = add nsw i64 %0, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061729
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 50
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %29, label %55
29:
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = trunc i64 %1 to i32
  %34 = inttoptr i64 %32 to ptr
  store i32 %33, ptr %34, align 4
  %35 = add nsw i64 %32, 4
  store i64 %35, ptr %31, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %32, i64 0)
  %36 = load i64, ptr %5, align 8
  %37 = load i64, ptr %31, align 8
  %38 = trunc i64 %2 to i32
  %39 = inttoptr i64 %37 to ptr
  store i32 %38, ptr %39, align 4
  %40 = add nsw i64 %37, 4
  store i64 %40, ptr %31, align 8
  %41 = add i64 %0, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %46, label %45
45:
  store i64 %32, ptr %31, align 8
  br label %48
46:
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %32, i64 %36)
  %47 = load i64, ptr %4, align 8
  br label %48
48:
  %49 = phi i64 [ 0, %45 ], [ %47, %46 ]
  %50 = load i64, ptr %42, align 8
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %52, label %55
52:
  store i64 %7, ptr %20, align 8
  %53 = shl i64 %49, 32
  %54 = or disjoint i64 %53, 50
  store i64 %54, ptr %18, align 8
  br label %55
55:
  %56 = phi i64 [ %26, %3 ], [ %49, %48 ], [ %49, %52 ]
  ret i64 %56
}
define i64 @override(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = shl i64 %2, 32
  %9 = or i64 %8, %1
  %10 = add nsw i64 %0, 35914240
  %11 = xor i64 %9, -7046029254386353131
  %12 = zext i64 %11 to i128
  %13 = mul nuw i128 %12, 15485907386658061733
  %14 = lshr i128 %13, 64
  %15 = xor i128 %14, %13
  %16 = trunc i128 %15 to i64
  %17 = and i64 %16, 32752
  %18 = add nsw i64 %10, %17
  %19 = add i64 %18, 8
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = inttoptr i64 %18 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = and i64 %21, 4294967295
  %25 = icmp ne i64 %23, %9
  %26 = icmp ne i64 %24, 54
  %27 = or i1 %25, %26
  %28 = lshr i64 %21, 32
  %29 = icmp eq i64 %28, 0
  %30 = or i1 %29, %27
  br i1 %30, label %31, label %324
31:
  %32 = and i64 %1, 7
  %33 = icmp eq i64 %32, 4
  %34 = and i64 %2, 7
  %35 = icmp eq i64 %34, 4
  %36 = and i1 %33, %35
  br i1 %36, label %42, label %37
37:
  %38 = add i64 %0, 40
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = or i64 %40, 1
  store i64 %41, ptr %39, align 8
  br label %324
42:
  %43 = add i64 %0, 32
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = shl nsw i64 %1, 1
  %47 = or disjoint i64 %46, 4
  %48 = add i64 %47, %45
  %49 = inttoptr i64 %48 to ptr
  %50 = load i32, ptr %49, align 4
  %51 = zext i32 %50 to i64
  %52 = shl nsw i64 %2, 1
  %53 = or disjoint i64 %52, 4
  %54 = add i64 %45, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i32, ptr %55, align 4
  %57 = zext i32 %56 to i64
  call fastcc void @13(ptr %6, i64 %0, i64 %51, i64 %57)
  %58 = load i64, ptr %6, align 8
  %59 = add i64 %0, 40
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %63, label %324
63:
  %64 = add i64 %0, 48
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = load i64, ptr %44, align 8
  %68 = add nsw i64 %67, %46
  %69 = inttoptr i64 %68 to ptr
  %70 = load i32, ptr %69, align 4
  %71 = and i32 %70, -2
  %72 = icmp eq i32 %71, 2
  br i1 %72, label %303, label %309
73:
  %74 = add i64 %68, 4
  %75 = inttoptr i64 %74 to ptr
  %76 = load i32, ptr %75, align 4
  %77 = zext i32 %76 to i64
  %78 = shl nuw nsw i64 %77, 1
  %79 = add i64 %67, 8
  %80 = add i64 %79, %78
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = zext i32 %82 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @2(ptr %5, i64 %0, i64 %58, i64 %83)
  %84 = load i64, ptr %5, align 8
  %85 = load i64, ptr %65, align 8
  %86 = add nuw i64 %84, 7
  %87 = lshr i64 %86, 3
  %88 = icmp slt i64 %84, 1
  %89 = icmp eq i64 %87, 0
  %90 = select i1 %88, i1 true, i1 %89
  br i1 %90, label %95, label %91
91:
  %92 = load i64, ptr %44, align 8
  %93 = add i64 %52, 8
  %94 = add i64 %93, %92
  br label %120
95:
  %96 = shl nsw i64 %84, 2
  %97 = add nsw i64 %85, %96
  store i64 %97, ptr %65, align 8
  %98 = load i64, ptr %44, align 8
  %99 = add i64 %46, 8
  %100 = add i64 %99, %98
  %101 = inttoptr i64 %100 to ptr
  %102 = load i32, ptr %101, align 4
  %103 = inttoptr i64 %97 to ptr
  store i32 %102, ptr %103, align 4
  %104 = add nsw i64 %97, 4
  store i64 %104, ptr %65, align 8
  %105 = load i64, ptr %44, align 8
  %106 = add nsw i64 %105, %52
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = lshr i32 %108, 1
  %110 = zext nneg i32 %109 to i64
  %111 = sub nsw i64 %110, %84
  %112 = add nuw i64 %111, 7
  %113 = lshr i64 %112, 3
  %114 = icmp slt i64 %111, 1
  %115 = icmp eq i64 %113, 0
  %116 = select i1 %114, i1 true, i1 %115
  br i1 %116, label %294, label %117
117:
  %118 = add i64 %96, 8
  %119 = add i64 %118, %106
  br label %132
120:
  %121 = phi i64 [ %87, %91 ], [ %123, %120 ]
  %122 = phi i64 [ 0, %91 ], [ %124, %120 ]
  %123 = add nsw i64 %121, -1
  %124 = add nuw i64 %122, 8
  %125 = shl nsw i64 %122, 2
  %126 = add nsw i64 %94, %125
  %127 = add nsw i64 %125, %85
  %128 = inttoptr i64 %126 to ptr
  %129 = load <8 x i32>, ptr %128, align 4
  %130 = inttoptr i64 %127 to ptr
  store <8 x i32> %129, ptr %130, align 4
  %131 = icmp samesign ugt i64 %121, 1
  br i1 %131, label %120, label %95
132:
  %133 = phi i64 [ %113, %117 ], [ %135, %132 ]
  %134 = phi i64 [ 0, %117 ], [ %136, %132 ]
  %135 = add nsw i64 %133, -1
  %136 = add nuw i64 %134, 8
  %137 = shl nsw i64 %134, 2
  %138 = add nsw i64 %119, %137
  %139 = add nsw i64 %137, %104
  %140 = inttoptr i64 %138 to ptr
  %141 = load <8 x i32>, ptr %140, align 4
  %142 = inttoptr i64 %139 to ptr
  store <8 x i32> %141, ptr %142, align 4
  %143 = icmp samesign ugt i64 %133, 1
  br i1 %143, label %132, label %294
144:
  %145 = add i64 %310, 4
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = shl nuw nsw i64 %148, 1
  %150 = add i64 %67, 8
  %151 = add i64 %150, %149
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = zext i32 %153 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @2(ptr %4, i64 %0, i64 %58, i64 %154)
  %155 = load i64, ptr %4, align 8
  %156 = load i64, ptr %65, align 8
  %157 = add nuw i64 %155, 7
  %158 = lshr i64 %157, 3
  %159 = icmp slt i64 %155, 1
  %160 = icmp eq i64 %158, 0
  %161 = select i1 %159, i1 true, i1 %160
  br i1 %161, label %166, label %162
162:
  %163 = load i64, ptr %44, align 8
  %164 = add i64 %46, 8
  %165 = add i64 %164, %163
  br label %191
166:
  %167 = shl nsw i64 %155, 2
  %168 = add nsw i64 %156, %167
  store i64 %168, ptr %65, align 8
  %169 = load i64, ptr %44, align 8
  %170 = add i64 %52, 8
  %171 = add i64 %170, %169
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = inttoptr i64 %168 to ptr
  store i32 %173, ptr %174, align 4
  %175 = add nsw i64 %168, 4
  store i64 %175, ptr %65, align 8
  %176 = load i64, ptr %44, align 8
  %177 = add nsw i64 %176, %46
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = lshr i32 %179, 1
  %181 = zext nneg i32 %180 to i64
  %182 = sub nsw i64 %181, %155
  %183 = add nuw i64 %182, 7
  %184 = lshr i64 %183, 3
  %185 = icmp slt i64 %182, 1
  %186 = icmp eq i64 %184, 0
  %187 = select i1 %185, i1 true, i1 %186
  br i1 %187, label %294, label %188
188:
  %189 = add i64 %167, 8
  %190 = add i64 %189, %177
  br label %203
191:
  %192 = phi i64 [ %158, %162 ], [ %194, %191 ]
  %193 = phi i64 [ 0, %162 ], [ %195, %191 ]
  %194 = add nsw i64 %192, -1
  %195 = add nuw i64 %193, 8
  %196 = shl nsw i64 %193, 2
  %197 = add nsw i64 %165, %196
  %198 = add nsw i64 %196, %156
  %199 = inttoptr i64 %197 to ptr
  %200 = load <8 x i32>, ptr %199, align 4
  %201 = inttoptr i64 %198 to ptr
  store <8 x i32> %200, ptr %201, align 4
  %202 = icmp samesign ugt i64 %192, 1
  br i1 %202, label %191, label %166
203:
  %204 = phi i64 [ %184, %188 ], [ %206, %203 ]
  %205 = phi i64 [ 0, %188 ], [ %207, %203 ]
  %206 = add nsw i64 %204, -1
  %207 = add nuw i64 %205, 8
  %208 = shl nsw i64 %205, 2
  %209 = add nsw i64 %190, %208
  %210 = add nsw i64 %208, %175
  %211 = inttoptr i64 %209 to ptr
  %212 = load <8 x i32>, ptr %211, align 4
  %213 = inttoptr i64 %210 to ptr
  store <8 x i32> %212, ptr %213, align 4
  %214 = icmp samesign ugt i64 %204, 1
  br i1 %214, label %203, label %294
215:
  %216 = shl nsw i64 %58, 1
  %217 = add nsw i64 %67, %216
  %218 = inttoptr i64 %217 to ptr
  %219 = load i32, ptr %218, align 4
  %220 = lshr i32 %219, 1
  %221 = icmp eq i32 %220, 0
  br i1 %221, label %299, label %222
222:
  %223 = zext nneg i32 %220 to i64
  %224 = add i64 %216, 8
  br label %263
225:
  %226 = add i64 %275, %288
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = add nsw i64 %266, 1
  br label %230
230:
  %231 = phi i32 [ %228, %225 ], [ 0, %281 ], [ 0, %263 ]
  %232 = phi i64 [ %229, %225 ], [ %266, %281 ], [ %266, %263 ]
  %233 = add nsw i64 %270, %46
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = lshr i32 %235, 1
  %237 = zext nneg i32 %236 to i64
  %238 = icmp slt i64 %265, %237
  br i1 %238, label %239, label %257
239:
  %240 = add i64 %233, 4
  %241 = inttoptr i64 %240 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = zext i32 %242 to i64
  %244 = shl nuw nsw i64 %243, 1
  %245 = shl i64 %265, 2
  %246 = add i64 %245, 8
  %247 = add i64 %270, %246
  %248 = add i64 %247, %244
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = icmp eq i32 %250, %274
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %233, %246
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = add nsw i64 %265, 1
  br label %257
257:
  %258 = phi i32 [ %255, %252 ], [ %231, %239 ], [ %231, %230 ]
  %259 = phi i64 [ %256, %252 ], [ %265, %239 ], [ %265, %230 ]
  %260 = inttoptr i64 %264 to ptr
  store i32 %258, ptr %260, align 4
  %261 = add nsw i64 %264, 4
  store i64 %261, ptr %65, align 8
  %262 = icmp eq i64 %268, %223
  br i1 %262, label %299, label %263
263:
  %264 = phi i64 [ %66, %222 ], [ %261, %257 ]
  %265 = phi i64 [ 0, %222 ], [ %259, %257 ]
  %266 = phi i64 [ 0, %222 ], [ %232, %257 ]
  %267 = phi i64 [ 0, %222 ], [ %268, %257 ]
  %268 = add nuw nsw i64 %267, 1
  %269 = shl i64 %267, 2
  %270 = load i64, ptr %44, align 8
  %271 = add i64 %224, %269
  %272 = add i64 %271, %270
  %273 = inttoptr i64 %272 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = add nsw i64 %270, %52
  %276 = inttoptr i64 %275 to ptr
  %277 = load i32, ptr %276, align 4
  %278 = lshr i32 %277, 1
  %279 = zext nneg i32 %278 to i64
  %280 = icmp slt i64 %266, %279
  br i1 %280, label %281, label %230
281:
  %282 = add i64 %275, 4
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = zext i32 %284 to i64
  %286 = shl nuw nsw i64 %285, 1
  %287 = shl i64 %266, 2
  %288 = add i64 %287, 8
  %289 = add i64 %288, %270
  %290 = add i64 %289, %286
  %291 = inttoptr i64 %290 to ptr
  %292 = load i32, ptr %291, align 4
  %293 = icmp eq i32 %292, %274
  br i1 %293, label %225, label %230
294:
  %295 = phi i64 [ %111, %95 ], [ %182, %203 ], [ %182, %166 ], [ %111, %132 ]
  %296 = phi i64 [ %104, %95 ], [ %175, %203 ], [ %175, %166 ], [ %104, %132 ]
  %297 = shl nsw i64 %295, 2
  %298 = add nsw i64 %297, %296
  store i64 %298, ptr %65, align 8
  br label %299
299:
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %0, i64 %66, i64 %58)
  %300 = load i64, ptr %7, align 8
  %301 = load i64, ptr %60, align 8
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %321, label %324
303:
  %304 = add i64 %67, %53
  %305 = inttoptr i64 %304 to ptr
  %306 = load i32, ptr %305, align 4
  %307 = zext i32 %306 to i64
  %308 = icmp eq i64 %58, %307
  br i1 %308, label %309, label %73
309:
  %310 = add nsw i64 %67, %52
  %311 = inttoptr i64 %310 to ptr
  %312 = load i32, ptr %311, align 4
  %313 = and i32 %312, -2
  %314 = icmp eq i32 %313, 2
  br i1 %314, label %315, label %215
315:
  %316 = add i64 %68, 4
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = zext i32 %318 to i64
  %320 = icmp eq i64 %58, %319
  br i1 %320, label %215, label %144
321:
  store i64 %9, ptr %22, align 8
  %322 = shl i64 %300, 32
  %323 = or disjoint i64 %322, 54
  store i64 %323, ptr %20, align 8
  br label %324
324:
  %325 = phi i64 [ 0, %42 ], [ 0, %37 ], [ %28, %3 ], [ %300, %299 ], [ %300, %321 ]
  ret i64 %325
}
define i64 @image(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %11, label %6
6:
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = or i64 %9, 1
  store i64 %10, ptr %8, align 8
  br label %44
11:
  %12 = add i64 %0, 48
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %1, 1
  %19 = add nsw i64 %17, %18
  %20 = add nsw i64 %19, 8
  %21 = inttoptr i64 %19 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = lshr i32 %22, 1
  %24 = zext nneg i32 %23 to i64
  %25 = add nuw nsw i64 %24, 7
  %26 = lshr i64 %25, 3
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %28, label %32
28:
  %29 = shl nuw nsw i64 %24, 2
  %30 = add nsw i64 %29, %14
  store i64 %30, ptr %13, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %0, i64 %14, i64 0)
  %31 = load i64, ptr %3, align 8
  br label %44
32:
  %33 = phi i64 [ %35, %32 ], [ %26, %11 ]
  %34 = phi i64 [ %36, %32 ], [ 0, %11 ]
  %35 = add nsw i64 %33, -1
  %36 = add nuw nsw i64 %34, 8
  %37 = shl nsw i64 %34, 2
  %38 = add nsw i64 %20, %37
  %39 = add nsw i64 %37, %14
  %40 = inttoptr i64 %38 to ptr
  %41 = load <8 x i32>, ptr %40, align 4
  %42 = inttoptr i64 %39 to ptr
  store <8 x i32> %41, ptr %42, align 4
  %43 = icmp samesign ugt i64 %33, 1
  br i1 %43, label %32, label %28
44:
  %45 = phi i64 [ 0, %6 ], [ %31, %28 ]
  ret i64 %45
}
define i64 @append(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = shl i64 %2, 32
  %7 = or i64 %6, %1
  %8 = add nsw i64 %0, 35914240
  %9 = xor i64 %7, -7046029254386353131
  %10 = zext i64 %9 to i128
  %11 = mul nuw i128 %10, 15485907386658061753
  %12 = lshr i128 %11, 64
  %13 = xor i128 %12, %11
  %14 = trunc i128 %13 to i64
  %15 = and i64 %14, 32752
  %16 = add nsw i64 %8, %15
  %17 = add i64 %16, 8
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %16 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = and i64 %19, 4294967295
  %23 = icmp ne i64 %21, %7
  %24 = icmp ne i64 %22, 42
  %25 = or i1 %23, %24
  %26 = lshr i64 %19, 32
  %27 = icmp eq i64 %26, 0
  %28 = or i1 %27, %25
  br i1 %28, label %29, label %94
29:
  %30 = and i64 %1, 7
  %31 = icmp eq i64 %30, 4
  br i1 %31, label %32, label %42
32:
  %33 = add i64 %0, 32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = shl nsw i64 %1, 1
  %37 = add nsw i64 %35, %36
  %38 = inttoptr i64 %37 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = and i32 %39, 1
  %41 = icmp eq i32 %40, 0
  br i1 %41, label %42, label %47
42:
  %43 = add i64 %0, 40
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = or i64 %45, 1
  store i64 %46, ptr %44, align 8
  br label %94
47:
  %48 = add i64 %0, 48
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add nsw i64 %37, 8
  %52 = lshr i32 %39, 1
  %53 = zext nneg i32 %52 to i64
  %54 = add nuw nsw i64 %53, 7
  %55 = lshr i64 %54, 3
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %79
57:
  %58 = shl nuw nsw i64 %53, 2
  %59 = add nsw i64 %50, %58
  %60 = trunc i64 %2 to i32
  %61 = inttoptr i64 %59 to ptr
  store i32 %60, ptr %61, align 4
  %62 = add nsw i64 %59, 4
  store i64 %62, ptr %49, align 8
  %63 = sub nsw i64 %62, %50
  %64 = lshr i64 %63, 1
  %65 = and i64 %64, 4294967294
  %66 = or disjoint i64 %65, 1
  store i64 0, ptr %5, align 8
  call fastcc void @11(ptr %5, i64 %0, i64 3, i64 %66)
  %67 = add i64 %0, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %72, label %71
71:
  store i64 %50, ptr %49, align 8
  br label %75
72:
  %73 = load i64, ptr %5, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @6(ptr %4, i64 %0, i64 %50, i64 %73)
  %74 = load i64, ptr %4, align 8
  br label %75
75:
  %76 = phi i64 [ 0, %71 ], [ %74, %72 ]
  %77 = load i64, ptr %68, align 8
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %91, label %94
79:
  %80 = phi i64 [ %83, %79 ], [ 0, %47 ]
  %81 = phi i64 [ %82, %79 ], [ %55, %47 ]
  %82 = add nsw i64 %81, -1
  %83 = add nuw nsw i64 %80, 8
  %84 = shl nsw i64 %80, 2
  %85 = add nsw i64 %51, %84
  %86 = add nsw i64 %84, %50
  %87 = inttoptr i64 %85 to ptr
  %88 = load <8 x i32>, ptr %87, align 4
  %89 = inttoptr i64 %86 to ptr
  store <8 x i32> %88, ptr %89, align 4
  %90 = icmp samesign ugt i64 %81, 1
  br i1 %90, label %79, label %57
91:
  store i64 %7, ptr %20, align 8
  %92 = shl i64 %76, 32
  %93 = or disjoint i64 %92, 42
  store i64 %93, ptr %18, align 8
  br label %94
94:
  %95 = phi i64 [ %26, %3 ], [ 0, %42 ], [ %76, %75 ], [ %76, %91 ]
  ret i64 %95
}
define i64 @concatenate(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  %5 = shl i64 %2, 32
  %6 = or i64 %5, %1
  %7 = add nsw i64 %0, 35652096
  %8 = xor i64 %6, -7046029254386353131
  %9 = zext i64 %8 to i128
  %10 = mul nuw i128 %9, 15485907386658061757
  %11 = lshr i128 %10, 64
  %12 = xor i128 %11, %10
  %13 = trunc i128 %12 to i64
  %14 = and i64 %13, 262128
  %15 = add nsw i64 %7, %14
  %16 = add i64 %15, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = inttoptr i64 %15 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = and i64 %18, 4294967295
  %22 = icmp ne i64 %20, %6
  %23 = icmp ne i64 %21, 46
  %24 = or i1 %22, %23
  %25 = lshr i64 %18, 32
  %26 = icmp eq i64 %25, 0
  %27 = or i1 %26, %24
  br i1 %27, label %28, label %370
28:
  %29 = and i64 %1, 255
  %30 = icmp eq i64 %29, 6
  %31 = and i64 %2, 255
  %32 = icmp eq i64 %31, 6
  %33 = and i1 %30, %32
  br i1 %33, label %34, label %262
34:
  %35 = add i64 %0, 48
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %0, 32
  %39 = inttoptr i64 %38 to ptr
  %40 = add i64 %0, 40
  %41 = inttoptr i64 %40 to ptr
  br label %243
42:
  %43 = load i64, ptr %41, align 8
  %44 = or i64 %43, 1
  store i64 %44, ptr %41, align 8
  br label %242
45:
  %46 = load i64, ptr %36, align 8
  %47 = add nuw nsw i64 %260, 7
  %48 = lshr i64 %47, 3
  %49 = icmp eq i64 %48, 0
  br i1 %49, label %50, label %53
50:
  %51 = shl nuw nsw i64 %260, 2
  %52 = add nsw i64 %46, %51
  store i64 %52, ptr %36, align 8
  br label %242
53:
  %54 = phi i64 [ %56, %53 ], [ %48, %45 ]
  %55 = phi i64 [ %57, %53 ], [ 0, %45 ]
  %56 = add nsw i64 %54, -1
  %57 = add nuw nsw i64 %55, 8
  %58 = shl nsw i64 %55, 2
  %59 = add nsw i64 %256, %58
  %60 = add nsw i64 %58, %46
  %61 = inttoptr i64 %59 to ptr
  %62 = load <8 x i32>, ptr %61, align 4
  %63 = inttoptr i64 %60 to ptr
  store <8 x i32> %62, ptr %63, align 4
  %64 = icmp samesign ugt i64 %54, 1
  br i1 %64, label %53, label %50
65:
  %66 = load i64, ptr %39, align 8
  %67 = add i64 %66, 192
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %71, label %72
71:
  store i64 1, ptr %68, align 8
  br label %72
72:
  %73 = load i64, ptr %36, align 8
  %74 = sub nsw i64 %73, %37
  %75 = ashr i64 %74, 2
  store i64 %37, ptr %36, align 8
  %76 = load i64, ptr %41, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %78, label %370
78:
  %79 = load i64, ptr %39, align 8
  %80 = add i64 %79, 208
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = shl i64 %75, 32
  %84 = xor i64 %83, -7046029254386353131
  %85 = icmp sgt i64 %75, 3
  br i1 %85, label %86, label %109
86:
  %87 = add i64 %37, 8
  %88 = add nsw i64 %75, -8
  br label %89
89:
  %90 = phi i64 [ %106, %89 ], [ %84, %86 ]
  %91 = phi i64 [ %107, %89 ], [ 0, %86 ]
  %92 = shl i64 %91, 2
  %93 = add i64 %92, %37
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 4
  %96 = xor i64 %95, -6884282663029611473
  %97 = add i64 %87, %92
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 4
  %100 = xor i64 %99, %90
  %101 = zext i64 %96 to i128
  %102 = zext i64 %100 to i128
  %103 = mul nuw i128 %102, %101
  %104 = lshr i128 %103, 64
  %105 = xor i128 %104, %103
  %106 = trunc i128 %105 to i64
  %107 = add nuw nsw i64 %91, 4
  %108 = icmp sgt i64 %91, %88
  br i1 %108, label %109, label %89
109:
  %110 = phi i64 [ %84, %78 ], [ %106, %89 ]
  %111 = phi i64 [ 0, %78 ], [ %107, %89 ]
  %112 = icmp slt i64 %111, %75
  br i1 %112, label %113, label %129
113:
  %114 = phi i64 [ %126, %113 ], [ %110, %109 ]
  %115 = phi i64 [ %127, %113 ], [ %111, %109 ]
  %116 = shl i64 %115, 2
  %117 = add i64 %116, %37
  %118 = inttoptr i64 %117 to ptr
  %119 = load i32, ptr %118, align 4
  %120 = zext i32 %119 to i64
  %121 = xor i64 %114, %120
  %122 = zext i64 %121 to i128
  %123 = mul nuw i128 %122, 15485907386658061715
  %124 = lshr i128 %123, 64
  %125 = xor i128 %124, %123
  %126 = trunc i128 %125 to i64
  %127 = add nuw nsw i64 %115, 1
  %128 = icmp eq i64 %127, %75
  br i1 %128, label %129, label %113
129:
  %130 = phi i64 [ %110, %109 ], [ %126, %113 ]
  %131 = zext i64 %130 to i128
  %132 = mul nuw i128 %131, 15485907386658061715
  %133 = lshr i128 %132, 64
  %134 = xor i128 %133, %132
  %135 = trunc i128 %134 to i64
  %136 = and i64 %135, 4294967295
  %137 = lshr i64 %135, 13
  %138 = and i64 %137, 524280
  %139 = add i64 %82, 64
  %140 = add i64 %139, %138
  %141 = add i64 %82, 32
  %142 = inttoptr i64 %141 to ptr
  %143 = add i64 %82, 8
  %144 = inttoptr i64 %143 to ptr
  %145 = inttoptr i64 %82 to ptr
  %146 = and i64 %74, -4
  %147 = add i64 %146, 47
  %148 = and i64 %147, -8
  %149 = add i64 %82, 16
  %150 = inttoptr i64 %149 to ptr
  %151 = add i64 %82, 24
  %152 = inttoptr i64 %151 to ptr
  %153 = trunc i64 %75 to i32
  %154 = icmp slt i64 %75, 1
  br label %155
155:
  %156 = phi i64 [ %136, %129 ], [ %238, %234 ]
  %157 = phi i64 [ %140, %129 ], [ %237, %234 ]
  %158 = inttoptr i64 %157 to ptr
  %159 = load atomic i64, ptr %158 acquire, align 8
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %204
161:
  %162 = cmpxchg ptr %142, i64 0, i64 1 acq_rel acquire, align 8
  %163 = extractvalue { i64, i1 } %162, 1
  br i1 %163, label %167, label %164
164:
  %165 = cmpxchg ptr %142, i64 0, i64 1 acq_rel acquire, align 8
  %166 = extractvalue { i64, i1 } %165, 1
  br i1 %166, label %167, label %164
167:
  %168 = load i64, ptr %144, align 8
  %169 = load i64, ptr %145, align 8
  %170 = add nsw i64 %168, %148
  %171 = load i64, ptr %150, align 8
  %172 = icmp sgt i64 %170, %171
  br i1 %172, label %193, label %173
173:
  %174 = load i64, ptr %152, align 8
  %175 = icmp slt i64 %169, %174
  br i1 %175, label %176, label %193
176:
  %177 = load i64, ptr %158, align 8
  %178 = icmp eq i64 %177, 0
  br i1 %178, label %179, label %193
179:
  %180 = trunc i64 %169 to i32
  %181 = add i64 %168, 32
  %182 = inttoptr i64 %181 to ptr
  store i32 %180, ptr %182, align 4
  %183 = add i64 %168, 36
  %184 = inttoptr i64 %183 to ptr
  store i32 %153, ptr %184, align 4
  br i1 %154, label %187, label %185
185:
  %186 = add i64 %168, 40
  br label %194
187:
  %188 = xor i64 %169, -1
  %189 = shl i64 %188, 3
  %190 = add i64 %189, %82
  %191 = inttoptr i64 %190 to ptr
  store i64 %168, ptr %191, align 8
  store i64 %170, ptr %144, align 8
  %192 = add nsw i64 %169, 1
  store atomic i64 %192, ptr %145 release, align 8
  store atomic i64 %168, ptr %158 release, align 8
  br label %193
193:
  store atomic i64 0, ptr %142 release, align 8
  br label %204
194:
  %195 = phi i64 [ 0, %185 ], [ %196, %194 ]
  %196 = add nuw nsw i64 %195, 1
  %197 = shl i64 %195, 2
  %198 = add i64 %197, %37
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = add i64 %186, %197
  %202 = inttoptr i64 %201 to ptr
  store i32 %200, ptr %202, align 4
  %203 = icmp eq i64 %75, %196
  br i1 %203, label %187, label %194
204:
  %205 = load atomic i64, ptr %158 acquire, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %239, label %207
207:
  %208 = add i64 %205, 36
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = zext i32 %210 to i64
  %212 = icmp eq i64 %75, %211
  %213 = add nsw i64 %205, 40
  br i1 %212, label %214, label %234
214:
  %215 = phi i64 [ %232, %231 ], [ 0, %207 ]
  %216 = shl nsw i64 %215, 2
  %217 = add nsw i64 %213, %216
  %218 = add nsw i64 %216, %37
  %219 = inttoptr i64 %217 to ptr
  %220 = load <8 x i32>, ptr %219, align 4
  %221 = inttoptr i64 %218 to ptr
  %222 = load <8 x i32>, ptr %221, align 4
  %223 = icmp ne <8 x i32> %220, %222
  %224 = bitcast <8 x i1> %223 to i8
  %225 = icmp eq i8 %224, 0
  br i1 %225, label %231, label %226
226:
  %227 = tail call i8 @llvm.cttz.i8(i8 %224, i1 true)
  %228 = zext nneg i8 %227 to i64
  %229 = or disjoint i64 %215, %228
  %230 = icmp slt i64 %229, %75
  br i1 %230, label %234, label %309
231:
  %232 = add nuw nsw i64 %215, 8
  %233 = icmp slt i64 %232, %75
  br i1 %233, label %214, label %309
234:
  %235 = shl nuw nsw i64 %156, 3
  %236 = and i64 %235, 24
  %237 = add nsw i64 %205, %236
  %238 = lshr i64 %156, 2
  br label %155
239:
  %240 = load i64, ptr %41, align 8
  %241 = or i64 %240, 1
  store i64 %241, ptr %41, align 8
  br label %370
242:
  br i1 %244, label %243, label %65
243:
  %244 = phi i1 [ true, %34 ], [ false, %242 ]
  %245 = phi i64 [ %1, %34 ], [ %2, %242 ]
  %246 = ashr i64 %245, 8
  %247 = xor i64 %246, -1
  %248 = shl nsw i64 %247, 3
  %249 = load i64, ptr %39, align 8
  %250 = add i64 %249, 208
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = add i64 %252, %248
  %254 = inttoptr i64 %253 to ptr
  %255 = load i64, ptr %254, align 8
  %256 = add nsw i64 %255, 40
  %257 = add i64 %255, 36
  %258 = inttoptr i64 %257 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = zext i32 %259 to i64
  %261 = icmp ugt i32 %259, 16777216
  br i1 %261, label %42, label %45
262:
  %263 = and i64 %1, 7
  %264 = icmp eq i64 %263, 4
  br i1 %264, label %265, label %285
265:
  %266 = add i64 %0, 32
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = shl nsw i64 %1, 1
  %270 = add nsw i64 %268, %269
  %271 = inttoptr i64 %270 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = and i32 %272, 1
  %274 = icmp ne i32 %273, 0
  %275 = and i64 %2, 7
  %276 = icmp eq i64 %275, 4
  %277 = and i1 %276, %274
  br i1 %277, label %278, label %285
278:
  %279 = shl nsw i64 %2, 1
  %280 = add nsw i64 %268, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = and i32 %282, 1
  %284 = icmp eq i32 %283, 0
  br i1 %284, label %285, label %290
285:
  %286 = add i64 %0, 40
  %287 = inttoptr i64 %286 to ptr
  %288 = load i64, ptr %287, align 8
  %289 = or i64 %288, 1
  store i64 %289, ptr %287, align 8
  br label %370
290:
  %291 = lshr i32 %272, 1
  %292 = lshr i32 %282, 1
  %293 = add nuw i32 %292, %291
  %294 = icmp ugt i32 %293, 16777216
  br i1 %294, label %295, label %300
295:
  %296 = add i64 %0, 40
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = or i64 %298, 1
  store i64 %299, ptr %297, align 8
  br label %370
300:
  %301 = add i64 %0, 48
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = add nsw i64 %270, 8
  %305 = zext nneg i32 %291 to i64
  %306 = add nuw nsw i64 %305, 7
  %307 = lshr i64 %306, 3
  %308 = icmp eq i64 %307, 0
  br i1 %308, label %321, label %334
309:
  %310 = add i64 %205, 32
  %311 = inttoptr i64 %310 to ptr
  %312 = load i32, ptr %311, align 4
  %313 = zext i32 %312 to i64
  %314 = shl nuw nsw i64 %313, 8
  %315 = or disjoint i64 %314, 6
  %316 = load i64, ptr %41, align 8
  %317 = icmp eq i64 %316, 0
  br i1 %317, label %318, label %370
318:
  store i64 %6, ptr %19, align 8
  %319 = shl i64 %315, 32
  %320 = or disjoint i64 %319, 46
  store i64 %320, ptr %17, align 8
  br label %370
321:
  %322 = shl nuw nsw i64 %305, 2
  %323 = add nsw i64 %303, %322
  store i64 %323, ptr %302, align 8
  %324 = load i64, ptr %267, align 8
  %325 = add nsw i64 %324, %279
  %326 = add nsw i64 %325, 8
  %327 = inttoptr i64 %325 to ptr
  %328 = load i32, ptr %327, align 4
  %329 = lshr i32 %328, 1
  %330 = zext nneg i32 %329 to i64
  %331 = add nuw nsw i64 %330, 7
  %332 = lshr i64 %331, 3
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %346, label %355
334:
  %335 = phi i64 [ %337, %334 ], [ %307, %300 ]
  %336 = phi i64 [ %338, %334 ], [ 0, %300 ]
  %337 = add nsw i64 %335, -1
  %338 = add nuw nsw i64 %336, 8
  %339 = shl nsw i64 %336, 2
  %340 = add nsw i64 %304, %339
  %341 = add nsw i64 %339, %303
  %342 = inttoptr i64 %340 to ptr
  %343 = load <8 x i32>, ptr %342, align 4
  %344 = inttoptr i64 %341 to ptr
  store <8 x i32> %343, ptr %344, align 4
  %345 = icmp samesign ugt i64 %335, 1
  br i1 %345, label %334, label %321
346:
  %347 = add nuw nsw i64 %330, %305
  %348 = shl nuw nsw i64 %347, 2
  %349 = add i64 %348, %303
  store i64 %349, ptr %302, align 8
  call fastcc void @17(ptr %4, i64 %0, i64 %303)
  %350 = load i64, ptr %4, align 8
  %351 = add i64 %0, 40
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %367, label %370
355:
  %356 = phi i64 [ %359, %355 ], [ 0, %321 ]
  %357 = phi i64 [ %358, %355 ], [ %332, %321 ]
  %358 = add nsw i64 %357, -1
  %359 = add nuw nsw i64 %356, 8
  %360 = shl nsw i64 %356, 2
  %361 = add nsw i64 %326, %360
  %362 = add nsw i64 %360, %323
  %363 = inttoptr i64 %361 to ptr
  %364 = load <8 x i32>, ptr %363, align 4
  %365 = inttoptr i64 %362 to ptr
  store <8 x i32> %364, ptr %365, align 4
  %366 = icmp samesign ugt i64 %357, 1
  br i1 %366, label %355, label %346
367:
  store i64 %6, ptr %19, align 8
  %368 = shl i64 %350, 32
  %369 = or disjoint i64 %368, 46
  store i64 %369, ptr %17, align 8
  br label %370
370:
  %371 = phi i64 [ 0, %72 ], [ 0, %295 ], [ 0, %285 ], [ %25, %3 ], [ %315, %318 ], [ %315, %309 ], [ 0, %239 ], [ %350, %346 ], [ %350, %367 ]
  ret i64 %371
}
define i64 @subsequence(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = and i64 %2, 1
  %8 = and i64 %7, %3
  %9 = icmp ne i64 %8, 0
  %10 = and i64 %1, 255
  %11 = icmp eq i64 %10, 6
  %12 = select i1 %9, i1 %11, i1 false
  br i1 %12, label %13, label %262
13:
  %14 = shl i64 %2, 32
  %15 = ashr i64 %14, 33
  %16 = shl i64 %3, 32
  %17 = ashr i64 %16, 33
  %18 = add i64 %0, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 208
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = ashr i64 %1, 8
  %25 = xor i64 %24, -1
  %26 = shl nsw i64 %25, 3
  %27 = add i64 %23, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp sgt i64 %15, %17
  br i1 %33, label %57, label %34
34:
  %35 = add i64 %29, 36
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = icmp slt i64 %15, 1
  %39 = tail call i32 @llvm.umin.i32(i32 %37, i32 16777216)
  %40 = zext nneg i32 %39 to i64
  %41 = icmp sgt i64 %17, %40
  %42 = select i1 %38, i1 true, i1 %41
  br i1 %42, label %43, label %48
43:
  %44 = add i64 %0, 40
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %45, align 8
  br label %375
48:
  %49 = sub nsw i64 %17, %15
  %50 = add nuw nsw i64 %49, 8
  %51 = lshr i64 %50, 3
  %52 = icmp eq i64 %51, 0
  br i1 %52, label %245, label %53
53:
  %54 = shl nuw nsw i64 %15, 2
  %55 = add nuw nsw i64 %54, 36
  %56 = add i64 %55, %29
  br label %250
57:
  %58 = phi i64 [ %248, %245 ], [ %32, %13 ]
  %59 = phi i64 [ %249, %245 ], [ %20, %13 ]
  %60 = add i64 %59, 192
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %64, label %66
64:
  store i64 1, ptr %61, align 8
  %65 = load i64, ptr %31, align 8
  br label %66
66:
  %67 = phi i64 [ %65, %64 ], [ %58, %57 ]
  %68 = sub nsw i64 %67, %32
  %69 = ashr i64 %68, 2
  store i64 %32, ptr %31, align 8
  %70 = add i64 %0, 40
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %72, 0
  br i1 %73, label %74, label %375
74:
  %75 = load i64, ptr %19, align 8
  %76 = add i64 %75, 208
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = shl i64 %69, 32
  %80 = xor i64 %79, -7046029254386353131
  %81 = icmp sgt i64 %69, 3
  br i1 %81, label %82, label %105
82:
  %83 = add i64 %32, 8
  %84 = add nsw i64 %69, -8
  br label %85
85:
  %86 = phi i64 [ %102, %85 ], [ %80, %82 ]
  %87 = phi i64 [ %103, %85 ], [ 0, %82 ]
  %88 = shl i64 %87, 2
  %89 = add i64 %88, %32
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 4
  %92 = xor i64 %91, -6884282663029611473
  %93 = add i64 %83, %88
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 4
  %96 = xor i64 %95, %86
  %97 = zext i64 %92 to i128
  %98 = zext i64 %96 to i128
  %99 = mul nuw i128 %98, %97
  %100 = lshr i128 %99, 64
  %101 = xor i128 %100, %99
  %102 = trunc i128 %101 to i64
  %103 = add nuw nsw i64 %87, 4
  %104 = icmp sgt i64 %87, %84
  br i1 %104, label %105, label %85
105:
  %106 = phi i64 [ %80, %74 ], [ %102, %85 ]
  %107 = phi i64 [ 0, %74 ], [ %103, %85 ]
  %108 = icmp slt i64 %107, %69
  br i1 %108, label %109, label %125
109:
  %110 = phi i64 [ %122, %109 ], [ %106, %105 ]
  %111 = phi i64 [ %123, %109 ], [ %107, %105 ]
  %112 = shl i64 %111, 2
  %113 = add i64 %112, %32
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  %117 = xor i64 %110, %116
  %118 = zext i64 %117 to i128
  %119 = mul nuw i128 %118, 15485907386658061715
  %120 = lshr i128 %119, 64
  %121 = xor i128 %120, %119
  %122 = trunc i128 %121 to i64
  %123 = add nuw nsw i64 %111, 1
  %124 = icmp eq i64 %123, %69
  br i1 %124, label %125, label %109
125:
  %126 = phi i64 [ %106, %105 ], [ %122, %109 ]
  %127 = zext i64 %126 to i128
  %128 = mul nuw i128 %127, 15485907386658061715
  %129 = lshr i128 %128, 64
  %130 = xor i128 %129, %128
  %131 = trunc i128 %130 to i64
  %132 = and i64 %131, 4294967295
  %133 = lshr i64 %131, 13
  %134 = and i64 %133, 524280
  %135 = add i64 %78, 64
  %136 = add i64 %135, %134
  %137 = add i64 %78, 32
  %138 = inttoptr i64 %137 to ptr
  %139 = add i64 %78, 8
  %140 = inttoptr i64 %139 to ptr
  %141 = inttoptr i64 %78 to ptr
  %142 = and i64 %68, -4
  %143 = add i64 %142, 47
  %144 = and i64 %143, -8
  %145 = add i64 %78, 16
  %146 = inttoptr i64 %145 to ptr
  %147 = add i64 %78, 24
  %148 = inttoptr i64 %147 to ptr
  %149 = trunc i64 %69 to i32
  %150 = icmp slt i64 %69, 1
  br label %151
151:
  %152 = phi i64 [ %132, %125 ], [ %234, %230 ]
  %153 = phi i64 [ %136, %125 ], [ %233, %230 ]
  %154 = inttoptr i64 %153 to ptr
  %155 = load atomic i64, ptr %154 acquire, align 8
  %156 = icmp eq i64 %155, 0
  br i1 %156, label %157, label %200
157:
  %158 = cmpxchg ptr %138, i64 0, i64 1 acq_rel acquire, align 8
  %159 = extractvalue { i64, i1 } %158, 1
  br i1 %159, label %163, label %160
160:
  %161 = cmpxchg ptr %138, i64 0, i64 1 acq_rel acquire, align 8
  %162 = extractvalue { i64, i1 } %161, 1
  br i1 %162, label %163, label %160
163:
  %164 = load i64, ptr %140, align 8
  %165 = load i64, ptr %141, align 8
  %166 = add nsw i64 %164, %144
  %167 = load i64, ptr %146, align 8
  %168 = icmp sgt i64 %166, %167
  br i1 %168, label %189, label %169
169:
  %170 = load i64, ptr %148, align 8
  %171 = icmp slt i64 %165, %170
  br i1 %171, label %172, label %189
172:
  %173 = load i64, ptr %154, align 8
  %174 = icmp eq i64 %173, 0
  br i1 %174, label %175, label %189
175:
  %176 = trunc i64 %165 to i32
  %177 = add i64 %164, 32
  %178 = inttoptr i64 %177 to ptr
  store i32 %176, ptr %178, align 4
  %179 = add i64 %164, 36
  %180 = inttoptr i64 %179 to ptr
  store i32 %149, ptr %180, align 4
  br i1 %150, label %183, label %181
181:
  %182 = add i64 %164, 40
  br label %190
183:
  %184 = xor i64 %165, -1
  %185 = shl i64 %184, 3
  %186 = add i64 %185, %78
  %187 = inttoptr i64 %186 to ptr
  store i64 %164, ptr %187, align 8
  store i64 %166, ptr %140, align 8
  %188 = add nsw i64 %165, 1
  store atomic i64 %188, ptr %141 release, align 8
  store atomic i64 %164, ptr %154 release, align 8
  br label %189
189:
  store atomic i64 0, ptr %138 release, align 8
  br label %200
190:
  %191 = phi i64 [ 0, %181 ], [ %192, %190 ]
  %192 = add nuw nsw i64 %191, 1
  %193 = shl i64 %191, 2
  %194 = add i64 %193, %32
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = add i64 %182, %193
  %198 = inttoptr i64 %197 to ptr
  store i32 %196, ptr %198, align 4
  %199 = icmp eq i64 %69, %192
  br i1 %199, label %183, label %190
200:
  %201 = load atomic i64, ptr %154 acquire, align 8
  %202 = icmp eq i64 %201, 0
  br i1 %202, label %242, label %203
203:
  %204 = add i64 %201, 36
  %205 = inttoptr i64 %204 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = zext i32 %206 to i64
  %208 = icmp eq i64 %69, %207
  %209 = add nsw i64 %201, 40
  br i1 %208, label %210, label %230
210:
  %211 = phi i64 [ %228, %227 ], [ 0, %203 ]
  %212 = shl nsw i64 %211, 2
  %213 = add nsw i64 %209, %212
  %214 = add nsw i64 %212, %32
  %215 = inttoptr i64 %213 to ptr
  %216 = load <8 x i32>, ptr %215, align 4
  %217 = inttoptr i64 %214 to ptr
  %218 = load <8 x i32>, ptr %217, align 4
  %219 = icmp ne <8 x i32> %216, %218
  %220 = bitcast <8 x i1> %219 to i8
  %221 = icmp eq i8 %220, 0
  br i1 %221, label %227, label %222
222:
  %223 = tail call i8 @llvm.cttz.i8(i8 %220, i1 true)
  %224 = zext nneg i8 %223 to i64
  %225 = or disjoint i64 %211, %224
  %226 = icmp slt i64 %225, %69
  br i1 %226, label %230, label %235
227:
  %228 = add nuw nsw i64 %211, 8
  %229 = icmp slt i64 %228, %69
  br i1 %229, label %210, label %235
230:
  %231 = shl nuw nsw i64 %152, 3
  %232 = and i64 %231, 24
  %233 = add nsw i64 %201, %232
  %234 = lshr i64 %152, 2
  br label %151
235:
  %236 = add i64 %201, 32
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = zext i32 %238 to i64
  %240 = shl nuw nsw i64 %239, 8
  %241 = or disjoint i64 %240, 6
  br label %375
242:
  %243 = load i64, ptr %71, align 8
  %244 = or i64 %243, 1
  store i64 %244, ptr %71, align 8
  br label %375
245:
  %246 = shl nsw i64 %49, 2
  %247 = add nsw i64 %246, 4
  %248 = add nsw i64 %247, %32
  store i64 %248, ptr %31, align 8
  %249 = load i64, ptr %19, align 8
  br label %57
250:
  %251 = phi i64 [ %51, %53 ], [ %253, %250 ]
  %252 = phi i64 [ 0, %53 ], [ %254, %250 ]
  %253 = add nsw i64 %251, -1
  %254 = add nuw i64 %252, 8
  %255 = shl nsw i64 %252, 2
  %256 = add nsw i64 %56, %255
  %257 = add nsw i64 %255, %32
  %258 = inttoptr i64 %256 to ptr
  %259 = load <8 x i32>, ptr %258, align 4
  %260 = inttoptr i64 %257 to ptr
  store <8 x i32> %259, ptr %260, align 4
  %261 = icmp samesign ugt i64 %251, 1
  br i1 %261, label %250, label %245
262:
  %263 = and i64 %1, 7
  %264 = icmp eq i64 %263, 4
  %265 = select i1 %9, i1 %264, i1 false
  br i1 %265, label %271, label %266
266:
  %267 = add i64 %0, 40
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = or i64 %269, 1
  store i64 %270, ptr %268, align 8
  br label %375
271:
  %272 = shl i64 %2, 32
  %273 = or i64 %272, %1
  %274 = add nsw i64 %0, 35914240
  %275 = xor i64 %273, -7046029254386353131
  %276 = zext i64 %275 to i128
  %277 = xor i64 %3, -2960836687051489901
  %278 = zext i64 %277 to i128
  %279 = mul nuw i128 %276, %278
  %280 = lshr i128 %279, 64
  %281 = xor i128 %280, %279
  %282 = trunc i128 %281 to i64
  %283 = and i64 %282, 32752
  %284 = add nsw i64 %274, %283
  %285 = add i64 %284, 8
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = inttoptr i64 %284 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = and i64 %287, 4294967295
  %291 = icmp ne i64 %289, %273
  %292 = icmp ne i64 %290, %3
  %293 = or i1 %291, %292
  %294 = lshr i64 %287, 32
  %295 = icmp eq i64 %294, 0
  %296 = or i1 %295, %293
  br i1 %296, label %297, label %375
297:
  %298 = add i64 %0, 32
  %299 = inttoptr i64 %298 to ptr
  %300 = load i64, ptr %299, align 8
  %301 = shl nsw i64 %1, 1
  %302 = add nsw i64 %300, %301
  %303 = inttoptr i64 %302 to ptr
  %304 = load i32, ptr %303, align 4
  %305 = and i32 %304, 1
  %306 = icmp eq i32 %305, 0
  br i1 %306, label %307, label %312
307:
  %308 = add i64 %0, 40
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = or i64 %310, 1
  store i64 %311, ptr %309, align 8
  br label %375
312:
  %313 = add i64 %0, 48
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = shl i64 %3, 32
  %317 = ashr i64 %316, 33
  %318 = ashr i64 %272, 33
  %319 = sub nsw i64 %317, %318
  %320 = icmp sgt i64 %319, -1
  br i1 %320, label %350, label %332
321:
  %322 = add i64 %0, 40
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = or i64 %324, 1
  store i64 %325, ptr %323, align 8
  br label %375
326:
  %327 = add nuw nsw i64 %319, 8
  %328 = lshr i64 %327, 3
  %329 = shl nuw nsw i64 %318, 2
  %330 = add nuw nsw i64 %329, 4
  %331 = add i64 %330, %302
  br label %360
332:
  %333 = phi i64 [ %359, %356 ], [ %315, %312 ]
  %334 = sub nsw i64 %333, %315
  %335 = lshr i64 %334, 1
  %336 = and i64 %335, 4294967294
  %337 = or disjoint i64 %336, 1
  store i64 0, ptr %6, align 8
  call fastcc void @11(ptr %6, i64 %0, i64 3, i64 %337)
  %338 = add i64 %0, 40
  %339 = inttoptr i64 %338 to ptr
  %340 = load i64, ptr %339, align 8
  %341 = icmp eq i64 %340, 0
  br i1 %341, label %343, label %342
342:
  store i64 %315, ptr %314, align 8
  br label %346
343:
  %344 = load i64, ptr %6, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @6(ptr %5, i64 %0, i64 %315, i64 %344)
  %345 = load i64, ptr %5, align 8
  br label %346
346:
  %347 = phi i64 [ 0, %342 ], [ %345, %343 ]
  %348 = load i64, ptr %339, align 8
  %349 = icmp eq i64 %348, 0
  br i1 %349, label %372, label %375
350:
  %351 = icmp slt i64 %318, 1
  %352 = lshr i32 %304, 1
  %353 = zext nneg i32 %352 to i64
  %354 = icmp sgt i64 %317, %353
  %355 = select i1 %351, i1 true, i1 %354
  br i1 %355, label %321, label %326
356:
  %357 = shl nuw nsw i64 %319, 2
  %358 = add nuw nsw i64 %357, 4
  %359 = add nsw i64 %358, %315
  store i64 %359, ptr %314, align 8
  br label %332
360:
  %361 = phi i64 [ 0, %326 ], [ %364, %360 ]
  %362 = phi i64 [ %328, %326 ], [ %363, %360 ]
  %363 = add nsw i64 %362, -1
  %364 = add nuw i64 %361, 8
  %365 = shl nsw i64 %361, 2
  %366 = add nsw i64 %331, %365
  %367 = add nsw i64 %365, %315
  %368 = inttoptr i64 %366 to ptr
  %369 = load <8 x i32>, ptr %368, align 4
  %370 = inttoptr i64 %367 to ptr
  store <8 x i32> %369, ptr %370, align 4
  %371 = icmp samesign ugt i64 %362, 1
  br i1 %371, label %360, label %356
372:
  store i64 %273, ptr %288, align 8
  %373 = shl i64 %347, 32
  %374 = or i64 %373, %3
  store i64 %374, ptr %286, align 8
  br label %375
375:
  %376 = phi i64 [ %294, %271 ], [ 0, %321 ], [ 0, %307 ], [ 0, %266 ], [ %347, %372 ], [ %347, %346 ], [ 0, %43 ], [ 0, %66 ], [ %241, %235 ], [ 0, %242 ]
  ret i64 %376
}
define i64 @is_prefix(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = and i64 %1, 7
  %6 = icmp eq i64 %5, 4
  br i1 %6, label %7, label %27
7:
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %1, 1
  %12 = add nsw i64 %10, %11
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = and i32 %14, 1
  %16 = icmp ne i32 %15, 0
  %17 = and i64 %2, 7
  %18 = icmp eq i64 %17, 4
  %19 = select i1 %16, i1 %18, i1 false
  br i1 %19, label %20, label %27
20:
  %21 = shl nsw i64 %2, 1
  %22 = add nsw i64 %10, %21
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = and i32 %24, 1
  %26 = icmp eq i32 %25, 0
  br i1 %26, label %27, label %32
27:
  %28 = add i64 %0, 40
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = or i64 %30, 1
  store i64 %31, ptr %29, align 8
  br label %72
32:
  %33 = lshr i32 %14, 1
  %34 = zext nneg i32 %33 to i64
  %35 = lshr i32 %24, 1
  %36 = icmp samesign ugt i32 %33, %35
  br i1 %36, label %72, label %37
37:
  %38 = add nsw i64 %12, 8
  %39 = add nsw i64 %22, 8
  br label %40
40:
  %41 = phi i64 [ 0, %37 ], [ %57, %56 ]
  %42 = shl nsw i64 %41, 2
  %43 = add nsw i64 %42, %38
  %44 = add nsw i64 %42, %39
  %45 = inttoptr i64 %43 to ptr
  %46 = load <8 x i32>, ptr %45, align 4
  %47 = inttoptr i64 %44 to ptr
  %48 = load <8 x i32>, ptr %47, align 4
  %49 = icmp ne <8 x i32> %46, %48
  %50 = bitcast <8 x i1> %49 to i8
  %51 = icmp eq i8 %50, 0
  br i1 %51, label %56, label %52
52:
  %53 = tail call i8 @llvm.cttz.i8(i8 %50, i1 true)
  %54 = zext nneg i8 %53 to i64
  %55 = or disjoint i64 %41, %54
  br label %59
56:
  %57 = add nuw nsw i64 %41, 8
  %58 = icmp samesign ult i64 %57, %34
  br i1 %58, label %40, label %59
59:
  %60 = phi i64 [ %55, %52 ], [ %57, %56 ]
  %61 = icmp slt i64 %60, %34
  br i1 %61, label %62, label %72
62:
  %63 = shl i64 %60, 2
  %64 = add i64 %63, %38
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = zext i32 %66 to i64
  %68 = add i64 %63, %39
  %69 = inttoptr i64 %68 to ptr
  %70 = load i32, ptr %69, align 4
  %71 = zext i32 %70 to i64
  call fastcc void @4(ptr %4, i64 %0, i64 %67, i64 %71)
  br label %72
72:
  %73 = phi i64 [ 0, %62 ], [ 0, %27 ], [ 0, %32 ], [ 1, %59 ]
  ret i64 %73
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i32 @llvm.umin.i32(i32, i32)
