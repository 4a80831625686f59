; made from 626ca08c554374cd22f9d0b8183e355a3e9d30cfd1ba09b509e025cace664445
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@1 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@2 = private constant [7 x i64] [i64 5, i64 2, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br label %53
34:
  %35 = add nuw nsw i64 %22, 8
  %36 = icmp samesign ult i64 %35, %15
  br i1 %36, label %21, label %53
37:
  %38 = phi i64 [ %56, %53 ], [ -1, %52 ], [ %43, %45 ]
  store i64 %38, ptr %0, align 8
  ret void
39:
  %40 = add i64 %1, 40
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %11, i64 %15, i64 %3)
  %43 = load i64, ptr %5, align 8
  store i64 %42, ptr %41, align 8
  %44 = icmp slt i64 %43, %15
  br i1 %44, label %45, label %52
45:
  %46 = shl i64 %43, 2
  %47 = add i64 %46, %11
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = zext i32 %49 to i64
  %51 = icmp eq i64 %3, %50
  br i1 %51, label %37, label %52
52:
  br label %37
53:
  %54 = phi i64 [ %33, %30 ], [ %35, %34 ]
  %55 = icmp slt i64 %54, %15
  %56 = select i1 %55, i64 %54, i64 -1
  br label %37
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = icmp eq i64 %3, 0
  br i1 %6, label %703, label %7
7:
  %8 = add i64 %1, 40
  %9 = inttoptr i64 %8 to ptr
  %10 = add i64 %1, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = shl i64 %4, 32
  %13 = add nsw i64 %1, 35652096
  br label %14
14:
  %15 = phi i64 [ %701, %697 ], [ 0, %7 ]
  %16 = phi i64 [ %700, %697 ], [ %3, %7 ]
  %17 = add nsw i64 %16, %15
  %18 = ashr i64 %17, 1
  %19 = shl i64 %18, 2
  %20 = add i64 %19, %2
  %21 = inttoptr i64 %20 to ptr
  %22 = load i32, ptr %21, align 4
  %23 = zext i32 %22 to i64
  %24 = or i64 %4, %23
  %25 = and i64 %24, 3
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %345, label %27
27:
  %28 = icmp eq i64 %4, %23
  br i1 %28, label %342, label %29
29:
  %30 = phi i64 [ %279, %275 ], [ %23, %27 ]
  %31 = phi i64 [ %278, %275 ], [ %4, %27 ]
  %32 = and i64 %30, 1
  %33 = and i64 %32, %31
  %34 = icmp eq i64 %33, 0
  br i1 %34, label %41, label %35
35:
  %36 = shl nuw i64 %30, 32
  %37 = ashr i64 %36, 33
  %38 = shl i64 %31, 32
  %39 = ashr i64 %38, 33
  %40 = sub nsw i64 %37, %39
  br label %342
41:
  %42 = icmp ne i64 %32, 0
  %43 = and i64 %30, 255
  %44 = icmp eq i64 %43, 10
  %45 = or i1 %42, %44
  %46 = and i64 %30, 2
  %47 = icmp eq i64 %46, 0
  %48 = select i1 %47, i64 4, i64 255
  %49 = and i64 %48, %30
  %50 = select i1 %45, i64 1, i64 %49
  %51 = and i64 %31, 1
  %52 = icmp ne i64 %51, 0
  %53 = and i64 %31, 255
  %54 = icmp eq i64 %53, 10
  %55 = or i1 %52, %54
  %56 = and i64 %31, 2
  %57 = icmp eq i64 %56, 0
  %58 = select i1 %57, i64 4, i64 255
  %59 = and i64 %58, %31
  %60 = select i1 %55, i64 1, i64 %59
  %61 = icmp ne i64 %50, %60
  %62 = icmp eq i64 %50, 1
  %63 = or i1 %62, %61
  br i1 %63, label %64, label %112
64:
  %65 = icmp eq i64 %50, %60
  %66 = icmp eq i64 %50, 14
  %67 = or i1 %66, %65
  %68 = icmp eq i64 %60, 14
  %69 = or i1 %68, %67
  br i1 %69, label %73, label %70
70:
  %71 = load i64, ptr %9, align 8
  %72 = or i64 %71, 1
  store i64 %72, ptr %9, align 8
  br label %73
73:
  br i1 %62, label %79, label %74
74:
  %75 = icmp samesign ult i64 %50, 7
  br i1 %75, label %76, label %79
76:
  %77 = getelementptr inbounds nuw i64, ptr @1, i64 %50
  %78 = load i64, ptr %77, align 8
  br label %79
79:
  %80 = phi i64 [ %78, %76 ], [ 2, %73 ], [ 0, %74 ]
  %81 = icmp eq i64 %60, 1
  br i1 %81, label %285, label %280
82:
  br i1 %62, label %88, label %83
83:
  %84 = icmp samesign ult i64 %50, 7
  br i1 %84, label %85, label %88
85:
  %86 = getelementptr inbounds nuw i64, ptr @1, i64 %50
  %87 = load i64, ptr %86, align 8
  br label %88
88:
  %89 = phi i64 [ %87, %85 ], [ 2, %82 ], [ 0, %83 ]
  br i1 %81, label %293, label %288
90:
  br i1 %62, label %109, label %112
91:
  %92 = shl nuw i64 %30, 32
  %93 = ashr i64 %92, 33
  br label %110
94:
  %95 = load i64, ptr %11, align 8
  %96 = add i64 %95, 200
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = lshr i64 %30, 8
  %100 = xor i64 %99, -1
  %101 = shl nsw i64 %100, 3
  %102 = add i64 %98, %101
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add nsw i64 %104, 40
  %106 = inttoptr i64 %105 to ptr
  %107 = load i32, ptr %106, align 4
  %108 = sext i32 %107 to i64
  br label %110
109:
  br i1 %42, label %91, label %94
110:
  %111 = phi i64 [ %93, %91 ], [ %108, %94 ]
  br i1 %52, label %296, label %299
112:
  br i1 %47, label %115, label %113
113:
  %114 = sub nsw i64 %30, %31
  br label %342
115:
  %116 = icmp eq i64 %50, 4
  %117 = load i64, ptr %11, align 8
  %118 = shl nuw nsw i64 %30, 1
  br i1 %116, label %121, label %119
119:
  %120 = shl nsw i64 %31, 1
  br label %235
121:
  %122 = add i64 %117, 4
  %123 = add i64 %122, %118
  %124 = inttoptr i64 %123 to ptr
  %125 = load i32, ptr %124, align 4
  %126 = shl nsw i64 %31, 1
  %127 = add i64 %122, %126
  %128 = inttoptr i64 %127 to ptr
  %129 = load i32, ptr %128, align 4
  %130 = icmp eq i32 %125, %129
  br i1 %130, label %235, label %131
131:
  %132 = add nsw i64 %117, %118
  %133 = add i64 %132, 4
  %134 = inttoptr i64 %133 to ptr
  %135 = load i32, ptr %134, align 4
  %136 = zext i32 %135 to i64
  %137 = shl nuw nsw i64 %136, 1
  %138 = add nsw i64 %137, %117
  %139 = add i64 %138, 4
  %140 = inttoptr i64 %139 to ptr
  %141 = load i32, ptr %140, align 4
  %142 = add nsw i64 %117, %126
  %143 = add i64 %142, 4
  %144 = inttoptr i64 %143 to ptr
  %145 = load i32, ptr %144, align 4
  %146 = zext i32 %145 to i64
  %147 = shl nuw nsw i64 %146, 1
  %148 = add nsw i64 %147, %117
  %149 = add i64 %148, 4
  %150 = inttoptr i64 %149 to ptr
  %151 = load i32, ptr %150, align 4
  %152 = icmp eq i32 %151, 6
  %153 = icmp eq i32 %141, 6
  %154 = and i1 %153, %152
  br i1 %154, label %235, label %155
155:
  %156 = inttoptr i64 %148 to ptr
  %157 = load i32, ptr %156, align 4
  %158 = icmp ult i32 %157, 2
  br i1 %158, label %193, label %159
159:
  %160 = and i64 %30, 5
  %161 = icmp eq i64 %160, 4
  br i1 %161, label %162, label %176
162:
  %163 = inttoptr i64 %132 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = and i32 %164, 1
  %166 = icmp eq i32 %165, 0
  br i1 %166, label %176, label %167
167:
  %168 = xor i32 %164, %157
  %169 = icmp ult i32 %168, 2
  br i1 %169, label %170, label %193
170:
  %171 = add nsw i64 %148, 8
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %231, label %193
176:
  %177 = add nsw i64 %138, 8
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = zext i32 %179 to i64
  %181 = and i32 %179, 1
  %182 = icmp ne i32 %181, 0
  %183 = and i64 %180, 255
  %184 = icmp eq i64 %183, 10
  %185 = or i1 %182, %184
  br i1 %185, label %193, label %186
186:
  %187 = and i32 %179, 2
  %188 = icmp eq i32 %187, 0
  %189 = select i1 %188, i64 4, i64 254
  %190 = and i64 %189, %180
  %191 = icmp ne i64 %190, 6
  %192 = or i1 %191, %152
  br i1 %192, label %193, label %231
193:
  %194 = inttoptr i64 %138 to ptr
  %195 = load i32, ptr %194, align 4
  %196 = icmp ult i32 %195, 2
  br i1 %196, label %235, label %197
197:
  %198 = and i64 %31, 7
  %199 = icmp eq i64 %198, 4
  br i1 %199, label %200, label %214
200:
  %201 = inttoptr i64 %142 to ptr
  %202 = load i32, ptr %201, align 4
  %203 = and i32 %202, 1
  %204 = icmp eq i32 %203, 0
  br i1 %204, label %214, label %205
205:
  %206 = xor i32 %202, %195
  %207 = icmp ult i32 %206, 2
  br i1 %207, label %208, label %235
208:
  %209 = add nsw i64 %138, 8
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 1
  %213 = icmp eq i32 %212, 0
  br i1 %213, label %231, label %235
214:
  %215 = add nsw i64 %148, 8
  %216 = inttoptr i64 %215 to ptr
  %217 = load i32, ptr %216, align 4
  %218 = zext i32 %217 to i64
  %219 = and i32 %217, 1
  %220 = icmp ne i32 %219, 0
  %221 = and i64 %218, 255
  %222 = icmp eq i64 %221, 10
  %223 = or i1 %220, %222
  br i1 %223, label %235, label %224
224:
  %225 = and i32 %217, 2
  %226 = icmp eq i32 %225, 0
  %227 = select i1 %226, i64 4, i64 254
  %228 = and i64 %227, %218
  %229 = icmp ne i64 %228, 6
  %230 = or i1 %229, %153
  br i1 %230, label %235, label %231
231:
  %232 = load i64, ptr %9, align 8
  %233 = or i64 %232, 1
  store i64 %233, ptr %9, align 8
  %234 = load i64, ptr %11, align 8
  br label %235
235:
  %236 = phi i64 [ %120, %119 ], [ %126, %214 ], [ %126, %224 ], [ %126, %193 ], [ %126, %205 ], [ %126, %131 ], [ %126, %208 ], [ %126, %231 ], [ %126, %121 ]
  %237 = phi i64 [ %117, %119 ], [ %117, %214 ], [ %117, %224 ], [ %117, %193 ], [ %117, %205 ], [ %117, %131 ], [ %117, %208 ], [ %234, %231 ], [ %117, %121 ]
  %238 = phi i1 [ false, %119 ], [ true, %214 ], [ true, %224 ], [ true, %193 ], [ true, %205 ], [ true, %131 ], [ true, %208 ], [ true, %231 ], [ false, %121 ]
  %239 = add nsw i64 %237, %118
  %240 = inttoptr i64 %239 to ptr
  %241 = load i32, ptr %240, align 4
  %242 = lshr i32 %241, 1
  %243 = zext nneg i32 %242 to i64
  %244 = add nsw i64 %237, %236
  %245 = inttoptr i64 %244 to ptr
  %246 = load i32, ptr %245, align 4
  %247 = lshr i32 %246, 1
  %248 = icmp eq i32 %242, %247
  br i1 %248, label %252, label %249
249:
  %250 = zext nneg i32 %247 to i64
  %251 = sub nsw i64 %243, %250
  br label %342
252:
  br i1 %238, label %253, label %261
253:
  %254 = add i64 %239, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = add i64 %244, 4
  %258 = inttoptr i64 %257 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = icmp eq i32 %256, %259
  br i1 %260, label %342, label %275
261:
  %262 = add nsw i64 %239, 8
  %263 = add nsw i64 %244, 8
  br label %320
264:
  %265 = sub nsw i64 %30, %31
  br label %342
266:
  %267 = shl i64 %340, 2
  %268 = add i64 %267, %262
  %269 = inttoptr i64 %268 to ptr
  %270 = load i32, ptr %269, align 4
  %271 = add i64 %267, %263
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = icmp eq i32 %270, %273
  br i1 %274, label %342, label %275
275:
  %276 = phi i32 [ %270, %266 ], [ %256, %253 ]
  %277 = phi i32 [ %273, %266 ], [ %259, %253 ]
  %278 = zext i32 %277 to i64
  %279 = zext i32 %276 to i64
  br label %29
280:
  %281 = icmp samesign ult i64 %60, 7
  br i1 %281, label %282, label %285
282:
  %283 = getelementptr inbounds nuw i64, ptr @1, i64 %60
  %284 = load i64, ptr %283, align 8
  br label %285
285:
  %286 = phi i64 [ %284, %282 ], [ 2, %79 ], [ 0, %280 ]
  %287 = icmp eq i64 %80, %286
  br i1 %287, label %90, label %82
288:
  %289 = icmp samesign ult i64 %60, 7
  br i1 %289, label %290, label %293
290:
  %291 = getelementptr inbounds nuw i64, ptr @0, i64 %60
  %292 = load i64, ptr %291, align 8
  br label %293
293:
  %294 = phi i64 [ %292, %290 ], [ -2, %88 ], [ 0, %288 ]
  %295 = add nsw i64 %294, %89
  br label %342
296:
  %297 = shl i64 %31, 32
  %298 = ashr i64 %297, 33
  br label %317
299:
  %300 = ashr i64 %31, 32
  %301 = icmp eq i64 %300, 0
  br i1 %301, label %302, label %317
302:
  %303 = load i64, ptr %11, align 8
  %304 = add i64 %303, 200
  %305 = inttoptr i64 %304 to ptr
  %306 = load i64, ptr %305, align 8
  %307 = lshr i64 %31, 8
  %308 = xor i64 %307, -1
  %309 = shl nsw i64 %308, 3
  %310 = add i64 %306, %309
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = add nsw i64 %312, 40
  %314 = inttoptr i64 %313 to ptr
  %315 = load i32, ptr %314, align 4
  %316 = sext i32 %315 to i64
  br label %317
317:
  %318 = phi i64 [ %298, %296 ], [ %316, %302 ], [ %300, %299 ]
  %319 = sub nsw i64 %111, %318
  br label %342
320:
  %321 = phi i64 [ 0, %261 ], [ %337, %336 ]
  %322 = shl nsw i64 %321, 2
  %323 = add nsw i64 %322, %262
  %324 = add nsw i64 %322, %263
  %325 = inttoptr i64 %323 to ptr
  %326 = load <8 x i32>, ptr %325, align 4
  %327 = inttoptr i64 %324 to ptr
  %328 = load <8 x i32>, ptr %327, align 4
  %329 = icmp ne <8 x i32> %326, %328
  %330 = bitcast <8 x i1> %329 to i8
  %331 = icmp eq i8 %330, 0
  br i1 %331, label %336, label %332
332:
  %333 = tail call i8 @llvm.cttz.i8(i8 %330, i1 true)
  %334 = zext nneg i8 %333 to i64
  %335 = or disjoint i64 %321, %334
  br label %339
336:
  %337 = add nuw nsw i64 %321, 8
  %338 = icmp samesign ult i64 %337, %243
  br i1 %338, label %320, label %339
339:
  %340 = phi i64 [ %335, %332 ], [ %337, %336 ]
  %341 = icmp slt i64 %340, %243
  br i1 %341, label %266, label %264
342:
  %343 = phi i64 [ %40, %35 ], [ %295, %293 ], [ %319, %317 ], [ %114, %113 ], [ %251, %249 ], [ %265, %264 ], [ 0, %27 ], [ 0, %266 ], [ 0, %253 ]
  %344 = icmp sgt i64 %343, -1
  br label %697
345:
  %346 = or disjoint i64 %12, %23
  %347 = xor i64 %346, -7046029254386353131
  %348 = zext i64 %347 to i128
  %349 = mul nuw i128 %348, 15485907386658061761
  %350 = lshr i128 %349, 64
  %351 = xor i128 %350, %349
  %352 = trunc i128 %351 to i64
  %353 = and i64 %352, 262128
  %354 = add nsw i64 %13, %353
  %355 = add i64 %354, 8
  %356 = inttoptr i64 %355 to ptr
  %357 = load i64, ptr %356, align 8
  %358 = inttoptr i64 %354 to ptr
  %359 = load i64, ptr %358, align 8
  %360 = and i64 %357, 4294967295
  %361 = icmp ne i64 %359, %346
  %362 = icmp ne i64 %360, 82
  %363 = or i1 %361, %362
  %364 = lshr i64 %357, 32
  %365 = icmp eq i64 %364, 0
  %366 = or i1 %365, %363
  br i1 %366, label %367, label %694
367:
  %368 = icmp eq i64 %4, %23
  br i1 %368, label %687, label %369
369:
  %370 = phi i64 [ %619, %615 ], [ %4, %367 ]
  %371 = phi i64 [ %618, %615 ], [ %23, %367 ]
  %372 = and i64 %370, 1
  %373 = and i64 %372, %371
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %381, label %375
375:
  %376 = shl nuw i64 %371, 32
  %377 = ashr i64 %376, 33
  %378 = shl i64 %370, 32
  %379 = ashr i64 %378, 33
  %380 = sub nsw i64 %377, %379
  br label %682
381:
  %382 = and i64 %371, 1
  %383 = icmp ne i64 %382, 0
  %384 = and i64 %371, 255
  %385 = icmp eq i64 %384, 10
  %386 = or i1 %383, %385
  %387 = and i64 %371, 2
  %388 = icmp eq i64 %387, 0
  %389 = select i1 %388, i64 4, i64 255
  %390 = and i64 %389, %371
  %391 = select i1 %386, i64 1, i64 %390
  %392 = icmp ne i64 %372, 0
  %393 = and i64 %370, 255
  %394 = icmp eq i64 %393, 10
  %395 = or i1 %392, %394
  %396 = and i64 %370, 2
  %397 = icmp eq i64 %396, 0
  %398 = select i1 %397, i64 4, i64 255
  %399 = and i64 %398, %370
  %400 = select i1 %395, i64 1, i64 %399
  %401 = icmp ne i64 %391, %400
  %402 = icmp eq i64 %391, 1
  %403 = or i1 %401, %402
  br i1 %403, label %404, label %452
404:
  %405 = icmp eq i64 %391, %400
  %406 = icmp eq i64 %391, 14
  %407 = or i1 %405, %406
  %408 = icmp eq i64 %400, 14
  %409 = or i1 %408, %407
  br i1 %409, label %413, label %410
410:
  %411 = load i64, ptr %9, align 8
  %412 = or i64 %411, 1
  store i64 %412, ptr %9, align 8
  br label %413
413:
  br i1 %402, label %419, label %414
414:
  %415 = icmp samesign ult i64 %391, 7
  br i1 %415, label %416, label %419
416:
  %417 = getelementptr inbounds nuw i64, ptr @1, i64 %391
  %418 = load i64, ptr %417, align 8
  br label %419
419:
  %420 = phi i64 [ %418, %416 ], [ 2, %413 ], [ 0, %414 ]
  %421 = icmp eq i64 %400, 1
  br i1 %421, label %625, label %620
422:
  br i1 %402, label %428, label %423
423:
  %424 = icmp samesign ult i64 %391, 7
  br i1 %424, label %425, label %428
425:
  %426 = getelementptr inbounds nuw i64, ptr @1, i64 %391
  %427 = load i64, ptr %426, align 8
  br label %428
428:
  %429 = phi i64 [ %427, %425 ], [ 2, %422 ], [ 0, %423 ]
  br i1 %421, label %633, label %628
430:
  br i1 %402, label %449, label %452
431:
  %432 = shl nuw i64 %371, 32
  %433 = ashr i64 %432, 33
  br label %450
434:
  %435 = load i64, ptr %11, align 8
  %436 = add i64 %435, 200
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = lshr i64 %371, 8
  %440 = xor i64 %439, -1
  %441 = shl nsw i64 %440, 3
  %442 = add i64 %438, %441
  %443 = inttoptr i64 %442 to ptr
  %444 = load i64, ptr %443, align 8
  %445 = add nsw i64 %444, 40
  %446 = inttoptr i64 %445 to ptr
  %447 = load i32, ptr %446, align 4
  %448 = sext i32 %447 to i64
  br label %450
449:
  br i1 %383, label %431, label %434
450:
  %451 = phi i64 [ %433, %431 ], [ %448, %434 ]
  br i1 %392, label %636, label %639
452:
  br i1 %388, label %455, label %453
453:
  %454 = sub nsw i64 %371, %370
  br label %682
455:
  %456 = icmp eq i64 %391, 4
  %457 = load i64, ptr %11, align 8
  %458 = shl nuw nsw i64 %371, 1
  br i1 %456, label %461, label %459
459:
  %460 = shl nsw i64 %370, 1
  br label %575
461:
  %462 = add i64 %457, 4
  %463 = add i64 %462, %458
  %464 = inttoptr i64 %463 to ptr
  %465 = load i32, ptr %464, align 4
  %466 = shl nsw i64 %370, 1
  %467 = add i64 %462, %466
  %468 = inttoptr i64 %467 to ptr
  %469 = load i32, ptr %468, align 4
  %470 = icmp eq i32 %465, %469
  br i1 %470, label %575, label %471
471:
  %472 = add nsw i64 %457, %458
  %473 = add i64 %472, 4
  %474 = inttoptr i64 %473 to ptr
  %475 = load i32, ptr %474, align 4
  %476 = zext i32 %475 to i64
  %477 = shl nuw nsw i64 %476, 1
  %478 = add nsw i64 %477, %457
  %479 = add i64 %478, 4
  %480 = inttoptr i64 %479 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = add nsw i64 %457, %466
  %483 = add i64 %482, 4
  %484 = inttoptr i64 %483 to ptr
  %485 = load i32, ptr %484, align 4
  %486 = zext i32 %485 to i64
  %487 = shl nuw nsw i64 %486, 1
  %488 = add nsw i64 %487, %457
  %489 = add i64 %488, 4
  %490 = inttoptr i64 %489 to ptr
  %491 = load i32, ptr %490, align 4
  %492 = icmp eq i32 %491, 6
  %493 = icmp eq i32 %481, 6
  %494 = and i1 %493, %492
  br i1 %494, label %575, label %495
495:
  %496 = inttoptr i64 %488 to ptr
  %497 = load i32, ptr %496, align 4
  %498 = icmp ult i32 %497, 2
  br i1 %498, label %533, label %499
499:
  %500 = and i64 %371, 5
  %501 = icmp eq i64 %500, 4
  br i1 %501, label %502, label %516
502:
  %503 = inttoptr i64 %472 to ptr
  %504 = load i32, ptr %503, align 4
  %505 = and i32 %504, 1
  %506 = icmp eq i32 %505, 0
  br i1 %506, label %516, label %507
507:
  %508 = xor i32 %504, %497
  %509 = icmp ult i32 %508, 2
  br i1 %509, label %510, label %533
510:
  %511 = add nsw i64 %488, 8
  %512 = inttoptr i64 %511 to ptr
  %513 = load i32, ptr %512, align 4
  %514 = and i32 %513, 1
  %515 = icmp eq i32 %514, 0
  br i1 %515, label %571, label %533
516:
  %517 = add nsw i64 %478, 8
  %518 = inttoptr i64 %517 to ptr
  %519 = load i32, ptr %518, align 4
  %520 = zext i32 %519 to i64
  %521 = and i32 %519, 1
  %522 = icmp ne i32 %521, 0
  %523 = and i64 %520, 255
  %524 = icmp eq i64 %523, 10
  %525 = or i1 %522, %524
  br i1 %525, label %533, label %526
526:
  %527 = and i32 %519, 2
  %528 = icmp eq i32 %527, 0
  %529 = select i1 %528, i64 4, i64 254
  %530 = and i64 %529, %520
  %531 = icmp ne i64 %530, 6
  %532 = or i1 %531, %492
  br i1 %532, label %533, label %571
533:
  %534 = inttoptr i64 %478 to ptr
  %535 = load i32, ptr %534, align 4
  %536 = icmp ult i32 %535, 2
  br i1 %536, label %575, label %537
537:
  %538 = and i64 %370, 7
  %539 = icmp eq i64 %538, 4
  br i1 %539, label %540, label %554
540:
  %541 = inttoptr i64 %482 to ptr
  %542 = load i32, ptr %541, align 4
  %543 = and i32 %542, 1
  %544 = icmp eq i32 %543, 0
  br i1 %544, label %554, label %545
545:
  %546 = xor i32 %542, %535
  %547 = icmp ult i32 %546, 2
  br i1 %547, label %548, label %575
548:
  %549 = add nsw i64 %478, 8
  %550 = inttoptr i64 %549 to ptr
  %551 = load i32, ptr %550, align 4
  %552 = and i32 %551, 1
  %553 = icmp eq i32 %552, 0
  br i1 %553, label %571, label %575
554:
  %555 = add nsw i64 %488, 8
  %556 = inttoptr i64 %555 to ptr
  %557 = load i32, ptr %556, align 4
  %558 = zext i32 %557 to i64
  %559 = and i32 %557, 1
  %560 = icmp ne i32 %559, 0
  %561 = and i64 %558, 255
  %562 = icmp eq i64 %561, 10
  %563 = or i1 %560, %562
  br i1 %563, label %575, label %564
564:
  %565 = and i32 %557, 2
  %566 = icmp eq i32 %565, 0
  %567 = select i1 %566, i64 4, i64 254
  %568 = and i64 %567, %558
  %569 = icmp ne i64 %568, 6
  %570 = or i1 %569, %493
  br i1 %570, label %575, label %571
571:
  %572 = load i64, ptr %9, align 8
  %573 = or i64 %572, 1
  store i64 %573, ptr %9, align 8
  %574 = load i64, ptr %11, align 8
  br label %575
575:
  %576 = phi i64 [ %460, %459 ], [ %466, %554 ], [ %466, %564 ], [ %466, %533 ], [ %466, %545 ], [ %466, %471 ], [ %466, %548 ], [ %466, %571 ], [ %466, %461 ]
  %577 = phi i64 [ %457, %459 ], [ %457, %554 ], [ %457, %564 ], [ %457, %533 ], [ %457, %545 ], [ %457, %471 ], [ %457, %548 ], [ %574, %571 ], [ %457, %461 ]
  %578 = phi i1 [ false, %459 ], [ true, %554 ], [ true, %564 ], [ true, %533 ], [ true, %545 ], [ true, %471 ], [ true, %548 ], [ true, %571 ], [ false, %461 ]
  %579 = add nsw i64 %577, %458
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = lshr i32 %581, 1
  %583 = zext nneg i32 %582 to i64
  %584 = add nsw i64 %577, %576
  %585 = inttoptr i64 %584 to ptr
  %586 = load i32, ptr %585, align 4
  %587 = lshr i32 %586, 1
  %588 = icmp eq i32 %582, %587
  br i1 %588, label %592, label %589
589:
  %590 = zext nneg i32 %587 to i64
  %591 = sub nsw i64 %583, %590
  br label %682
592:
  br i1 %578, label %593, label %601
593:
  %594 = add i64 %579, 4
  %595 = inttoptr i64 %594 to ptr
  %596 = load i32, ptr %595, align 4
  %597 = add i64 %584, 4
  %598 = inttoptr i64 %597 to ptr
  %599 = load i32, ptr %598, align 4
  %600 = icmp eq i32 %596, %599
  br i1 %600, label %687, label %615
601:
  %602 = add nsw i64 %579, 8
  %603 = add nsw i64 %584, 8
  br label %660
604:
  %605 = sub nsw i64 %371, %370
  br label %682
606:
  %607 = shl i64 %680, 2
  %608 = add i64 %607, %602
  %609 = inttoptr i64 %608 to ptr
  %610 = load i32, ptr %609, align 4
  %611 = add i64 %607, %603
  %612 = inttoptr i64 %611 to ptr
  %613 = load i32, ptr %612, align 4
  %614 = icmp eq i32 %610, %613
  br i1 %614, label %687, label %615
615:
  %616 = phi i32 [ %613, %606 ], [ %599, %593 ]
  %617 = phi i32 [ %610, %606 ], [ %596, %593 ]
  %618 = zext i32 %617 to i64
  %619 = zext i32 %616 to i64
  br label %369
620:
  %621 = icmp samesign ult i64 %400, 7
  br i1 %621, label %622, label %625
622:
  %623 = getelementptr inbounds nuw i64, ptr @1, i64 %400
  %624 = load i64, ptr %623, align 8
  br label %625
625:
  %626 = phi i64 [ %624, %622 ], [ 2, %419 ], [ 0, %620 ]
  %627 = icmp eq i64 %420, %626
  br i1 %627, label %430, label %422
628:
  %629 = icmp samesign ult i64 %400, 7
  br i1 %629, label %630, label %633
630:
  %631 = getelementptr inbounds nuw i64, ptr @0, i64 %400
  %632 = load i64, ptr %631, align 8
  br label %633
633:
  %634 = phi i64 [ %632, %630 ], [ -2, %428 ], [ 0, %628 ]
  %635 = add nsw i64 %634, %429
  br label %682
636:
  %637 = shl i64 %370, 32
  %638 = ashr i64 %637, 33
  br label %657
639:
  %640 = ashr i64 %370, 32
  %641 = icmp eq i64 %640, 0
  br i1 %641, label %642, label %657
642:
  %643 = load i64, ptr %11, align 8
  %644 = add i64 %643, 200
  %645 = inttoptr i64 %644 to ptr
  %646 = load i64, ptr %645, align 8
  %647 = lshr i64 %370, 8
  %648 = xor i64 %647, -1
  %649 = shl nsw i64 %648, 3
  %650 = add i64 %646, %649
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = add nsw i64 %652, 40
  %654 = inttoptr i64 %653 to ptr
  %655 = load i32, ptr %654, align 4
  %656 = sext i32 %655 to i64
  br label %657
657:
  %658 = phi i64 [ %638, %636 ], [ %656, %642 ], [ %640, %639 ]
  %659 = sub nsw i64 %451, %658
  br label %682
660:
  %661 = phi i64 [ 0, %601 ], [ %677, %676 ]
  %662 = shl nsw i64 %661, 2
  %663 = add nsw i64 %662, %602
  %664 = add nsw i64 %662, %603
  %665 = inttoptr i64 %663 to ptr
  %666 = load <8 x i32>, ptr %665, align 4
  %667 = inttoptr i64 %664 to ptr
  %668 = load <8 x i32>, ptr %667, align 4
  %669 = icmp ne <8 x i32> %666, %668
  %670 = bitcast <8 x i1> %669 to i8
  %671 = icmp eq i8 %670, 0
  br i1 %671, label %676, label %672
672:
  %673 = tail call i8 @llvm.cttz.i8(i8 %670, i1 true)
  %674 = zext nneg i8 %673 to i64
  %675 = or disjoint i64 %661, %674
  br label %679
676:
  %677 = add nuw nsw i64 %661, 8
  %678 = icmp samesign ult i64 %677, %583
  br i1 %678, label %660, label %679
679:
  %680 = phi i64 [ %675, %672 ], [ %677, %676 ]
  %681 = icmp slt i64 %680, %583
  br i1 %681, label %606, label %604
682:
  %683 = phi i64 [ %380, %375 ], [ %635, %633 ], [ %659, %657 ], [ %454, %453 ], [ %591, %589 ], [ %605, %604 ]
  %684 = freeze i64 %683
  %685 = icmp slt i64 %684, 0
  %686 = select i1 %685, i64 258, i64 2
  br label %687
687:
  %688 = phi i64 [ 2, %367 ], [ %686, %682 ], [ 2, %606 ], [ 2, %593 ]
  %689 = load i64, ptr %9, align 8
  %690 = icmp eq i64 %689, 0
  br i1 %690, label %691, label %694
691:
  store i64 %346, ptr %358, align 8
  %692 = shl nuw nsw i64 %688, 32
  %693 = or disjoint i64 %692, 82
  store i64 %693, ptr %356, align 8
  br label %694
694:
  %695 = phi i64 [ %364, %345 ], [ %688, %691 ], [ %688, %687 ]
  %696 = icmp ne i64 %695, 258
  br label %697
697:
  %698 = phi i1 [ %696, %694 ], [ %344, %342 ]
  %699 = add nsw i64 %18, 1
  %700 = select i1 %698, i64 %18, i64 %16
  %701 = select i1 %698, i64 %15, i64 %699
  %702 = icmp slt i64 %701, %700
  br i1 %702, label %14, label %703
703:
  %704 = phi i64 [ 0, %5 ], [ %701, %697 ]
  store i64 %704, ptr %0, align 8
  ret void
}
define i64 @search(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %0, 32
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = shl nsw i64 %1, 1
  %9 = add nsw i64 %7, %8
  %10 = add nsw i64 %9, 8
  %11 = inttoptr i64 %9 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = lshr i32 %12, 1
  %14 = zext nneg i32 %13 to i64
  %15 = icmp ult i32 %12, 258
  br i1 %15, label %16, label %36
16:
  %17 = trunc i64 %2 to i32
  %18 = insertelement <8 x i32> poison, i32 %17, i64 0
  %19 = shufflevector <8 x i32> %18, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %20
20:
  %21 = phi i64 [ %34, %33 ], [ 0, %16 ]
  %22 = shl nsw i64 %21, 2
  %23 = add nsw i64 %22, %10
  %24 = inttoptr i64 %23 to ptr
  %25 = load <8 x i32>, ptr %24, align 4
  %26 = icmp eq <8 x i32> %25, %19
  %27 = bitcast <8 x i1> %26 to i8
  %28 = icmp eq i8 %27, 0
  br i1 %28, label %33, label %29
29:
  %30 = tail call i8 @llvm.cttz.i8(i8 %27, i1 true)
  %31 = zext nneg i8 %30 to i64
  %32 = or disjoint i64 %21, %31
  br label %50
33:
  %34 = add nuw nsw i64 %21, 8
  %35 = icmp samesign ult i64 %34, %14
  br i1 %35, label %20, label %50
36:
  %37 = add i64 %0, 40
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %10, i64 %14, i64 %2)
  %40 = load i64, ptr %4, align 8
  store i64 %39, ptr %38, align 8
  %41 = icmp slt i64 %40, %14
  br i1 %41, label %42, label %49
42:
  %43 = shl i64 %40, 2
  %44 = add i64 %43, %10
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = icmp eq i64 %2, %47
  br i1 %48, label %54, label %49
49:
  br label %54
50:
  %51 = phi i64 [ %32, %29 ], [ %34, %33 ]
  %52 = icmp slt i64 %51, %14
  %53 = select i1 %52, i64 %51, i64 -1
  br label %54
54:
  %55 = phi i64 [ %53, %50 ], [ -1, %49 ], [ %40, %42 ]
  ret i64 %55
}
define noundef i64 @check_pair(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp eq i64 %1, %2
  br i1 %4, label %249, label %5
5:
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  br label %10
10:
  %11 = phi i64 [ %1, %5 ], [ %217, %213 ]
  %12 = phi i64 [ %2, %5 ], [ %216, %213 ]
  %13 = and i64 %11, 1
  %14 = and i64 %13, %12
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %16, label %249
16:
  %17 = icmp ne i64 %13, 0
  %18 = and i64 %11, 255
  %19 = icmp eq i64 %18, 10
  %20 = or i1 %17, %19
  %21 = and i64 %11, 2
  %22 = icmp eq i64 %21, 0
  %23 = select i1 %22, i64 4, i64 255
  %24 = and i64 %23, %11
  %25 = select i1 %20, i64 1, i64 %24
  %26 = and i64 %12, 1
  %27 = icmp ne i64 %26, 0
  %28 = and i64 %12, 255
  %29 = icmp eq i64 %28, 10
  %30 = or i1 %27, %29
  %31 = and i64 %12, 2
  %32 = icmp eq i64 %31, 0
  %33 = select i1 %32, i64 4, i64 255
  %34 = and i64 %33, %12
  %35 = select i1 %30, i64 1, i64 %34
  %36 = icmp ne i64 %25, %35
  %37 = icmp eq i64 %25, 1
  %38 = or i1 %37, %36
  br i1 %38, label %39, label %57
39:
  %40 = icmp eq i64 %25, %35
  %41 = icmp eq i64 %25, 14
  %42 = or i1 %41, %40
  %43 = icmp eq i64 %35, 14
  %44 = or i1 %43, %42
  br i1 %44, label %48, label %45
45:
  %46 = load i64, ptr %7, align 8
  %47 = or i64 %46, 1
  store i64 %47, ptr %7, align 8
  br label %48
48:
  br i1 %37, label %54, label %49
49:
  %50 = icmp samesign ult i64 %25, 7
  br i1 %50, label %51, label %54
51:
  %52 = getelementptr inbounds nuw i64, ptr @1, i64 %25
  %53 = load i64, ptr %52, align 8
  br label %54
54:
  %55 = phi i64 [ %53, %51 ], [ 2, %48 ], [ 0, %49 ]
  %56 = icmp samesign ult i64 %35, 7
  br i1 %56, label %218, label %221
57:
  br i1 %22, label %58, label %249
58:
  %59 = icmp eq i64 %25, 4
  %60 = load i64, ptr %9, align 8
  %61 = shl nsw i64 %11, 1
  br i1 %59, label %64, label %62
62:
  %63 = shl nsw i64 %12, 1
  br label %178
64:
  %65 = add i64 %60, 4
  %66 = add i64 %65, %61
  %67 = inttoptr i64 %66 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = shl nsw i64 %12, 1
  %70 = add i64 %65, %69
  %71 = inttoptr i64 %70 to ptr
  %72 = load i32, ptr %71, align 4
  %73 = icmp eq i32 %68, %72
  br i1 %73, label %178, label %74
74:
  %75 = add nsw i64 %60, %61
  %76 = add i64 %75, 4
  %77 = inttoptr i64 %76 to ptr
  %78 = load i32, ptr %77, align 4
  %79 = zext i32 %78 to i64
  %80 = shl nuw nsw i64 %79, 1
  %81 = add nsw i64 %80, %60
  %82 = add i64 %81, 4
  %83 = inttoptr i64 %82 to ptr
  %84 = load i32, ptr %83, align 4
  %85 = add nsw i64 %60, %69
  %86 = add i64 %85, 4
  %87 = inttoptr i64 %86 to ptr
  %88 = load i32, ptr %87, align 4
  %89 = zext i32 %88 to i64
  %90 = shl nuw nsw i64 %89, 1
  %91 = add nsw i64 %90, %60
  %92 = add i64 %91, 4
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = icmp eq i32 %94, 6
  %96 = icmp eq i32 %84, 6
  %97 = and i1 %96, %95
  br i1 %97, label %178, label %98
98:
  %99 = inttoptr i64 %91 to ptr
  %100 = load i32, ptr %99, align 4
  %101 = icmp ult i32 %100, 2
  br i1 %101, label %136, label %102
102:
  %103 = and i64 %11, 5
  %104 = icmp eq i64 %103, 4
  br i1 %104, label %105, label %119
105:
  %106 = inttoptr i64 %75 to ptr
  %107 = load i32, ptr %106, align 4
  %108 = and i32 %107, 1
  %109 = icmp eq i32 %108, 0
  br i1 %109, label %119, label %110
110:
  %111 = xor i32 %107, %100
  %112 = icmp ult i32 %111, 2
  br i1 %112, label %113, label %136
113:
  %114 = add nsw i64 %91, 8
  %115 = inttoptr i64 %114 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = and i32 %116, 1
  %118 = icmp eq i32 %117, 0
  br i1 %118, label %174, label %136
119:
  %120 = add nsw i64 %81, 8
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = zext i32 %122 to i64
  %124 = and i32 %122, 1
  %125 = icmp ne i32 %124, 0
  %126 = and i64 %123, 255
  %127 = icmp eq i64 %126, 10
  %128 = or i1 %125, %127
  br i1 %128, label %136, label %129
129:
  %130 = and i32 %122, 2
  %131 = icmp eq i32 %130, 0
  %132 = select i1 %131, i64 4, i64 254
  %133 = and i64 %132, %123
  %134 = icmp ne i64 %133, 6
  %135 = or i1 %95, %134
  br i1 %135, label %136, label %174
136:
  %137 = inttoptr i64 %81 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp ult i32 %138, 2
  br i1 %139, label %178, label %140
140:
  %141 = and i64 %12, 7
  %142 = icmp eq i64 %141, 4
  br i1 %142, label %143, label %157
143:
  %144 = inttoptr i64 %85 to ptr
  %145 = load i32, ptr %144, align 4
  %146 = and i32 %145, 1
  %147 = icmp eq i32 %146, 0
  br i1 %147, label %157, label %148
148:
  %149 = xor i32 %145, %138
  %150 = icmp ult i32 %149, 2
  br i1 %150, label %151, label %178
151:
  %152 = add nsw i64 %81, 8
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = and i32 %154, 1
  %156 = icmp eq i32 %155, 0
  br i1 %156, label %174, label %178
157:
  %158 = add nsw i64 %91, 8
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = zext i32 %160 to i64
  %162 = and i32 %160, 1
  %163 = icmp ne i32 %162, 0
  %164 = and i64 %161, 255
  %165 = icmp eq i64 %164, 10
  %166 = or i1 %163, %165
  br i1 %166, label %178, label %167
167:
  %168 = and i32 %160, 2
  %169 = icmp eq i32 %168, 0
  %170 = select i1 %169, i64 4, i64 254
  %171 = and i64 %170, %161
  %172 = icmp ne i64 %171, 6
  %173 = or i1 %96, %172
  br i1 %173, label %178, label %174
174:
  %175 = load i64, ptr %7, align 8
  %176 = or i64 %175, 1
  store i64 %176, ptr %7, align 8
  %177 = load i64, ptr %9, align 8
  br label %178
178:
  %179 = phi i64 [ %63, %62 ], [ %69, %157 ], [ %69, %167 ], [ %69, %136 ], [ %69, %148 ], [ %69, %74 ], [ %69, %151 ], [ %69, %174 ], [ %69, %64 ]
  %180 = phi i64 [ %60, %62 ], [ %60, %157 ], [ %60, %167 ], [ %60, %136 ], [ %60, %148 ], [ %60, %74 ], [ %60, %151 ], [ %177, %174 ], [ %60, %64 ]
  %181 = phi i1 [ false, %62 ], [ true, %157 ], [ true, %167 ], [ true, %136 ], [ true, %148 ], [ true, %74 ], [ true, %151 ], [ true, %174 ], [ false, %64 ]
  %182 = add nsw i64 %180, %61
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = lshr i32 %184, 1
  %186 = zext nneg i32 %185 to i64
  %187 = add nsw i64 %180, %179
  %188 = inttoptr i64 %187 to ptr
  %189 = load i32, ptr %188, align 4
  %190 = lshr i32 %189, 1
  %191 = icmp eq i32 %185, %190
  br i1 %191, label %192, label %249
192:
  br i1 %181, label %193, label %201
193:
  %194 = add i64 %182, 4
  %195 = inttoptr i64 %194 to ptr
  %196 = load i32, ptr %195, align 4
  %197 = add i64 %187, 4
  %198 = inttoptr i64 %197 to ptr
  %199 = load i32, ptr %198, align 4
  %200 = icmp eq i32 %196, %199
  br i1 %200, label %249, label %213
201:
  %202 = add nsw i64 %182, 8
  %203 = add nsw i64 %187, 8
  br label %227
204:
  %205 = shl i64 %247, 2
  %206 = add i64 %205, %202
  %207 = inttoptr i64 %206 to ptr
  %208 = load i32, ptr %207, align 4
  %209 = add i64 %205, %203
  %210 = inttoptr i64 %209 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = icmp eq i32 %208, %211
  br i1 %212, label %249, label %213
213:
  %214 = phi i32 [ %208, %204 ], [ %196, %193 ]
  %215 = phi i32 [ %211, %204 ], [ %199, %193 ]
  %216 = zext i32 %215 to i64
  %217 = zext i32 %214 to i64
  br label %10
218:
  %219 = getelementptr inbounds nuw i64, ptr @2, i64 %35
  %220 = load i64, ptr %219, align 8
  br label %221
221:
  %222 = phi i64 [ 0, %54 ], [ %220, %218 ]
  %223 = icmp eq i64 %55, %222
  %224 = xor i1 %37, true
  %225 = and i1 %223, %224
  %226 = and i1 %22, %225
  br i1 %226, label %58, label %249
227:
  %228 = phi i64 [ 0, %201 ], [ %244, %243 ]
  %229 = shl nsw i64 %228, 2
  %230 = add nsw i64 %229, %202
  %231 = add nsw i64 %229, %203
  %232 = inttoptr i64 %230 to ptr
  %233 = load <8 x i32>, ptr %232, align 4
  %234 = inttoptr i64 %231 to ptr
  %235 = load <8 x i32>, ptr %234, align 4
  %236 = icmp ne <8 x i32> %233, %235
  %237 = bitcast <8 x i1> %236 to i8
  %238 = icmp eq i8 %237, 0
  br i1 %238, label %243, label %239
239:
  %240 = tail call i8 @llvm.cttz.i8(i8 %237, i1 true)
  %241 = zext nneg i8 %240 to i64
  %242 = or disjoint i64 %228, %241
  br label %246
243:
  %244 = add nuw nsw i64 %228, 8
  %245 = icmp samesign ult i64 %244, %186
  br i1 %245, label %227, label %246
246:
  %247 = phi i64 [ %242, %239 ], [ %244, %243 ]
  %248 = icmp slt i64 %247, %186
  br i1 %248, label %204, label %249
249:
  ret i64 0
}
define noundef i64 @check_absent(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = add i64 %0, 32
  %6 = inttoptr i64 %5 to ptr
  %7 = shl nsw i64 %1, 1
  %8 = load i64, ptr %6, align 8
  %9 = add nsw i64 %8, %7
  %10 = add nsw i64 %9, 8
  %11 = inttoptr i64 %10 to ptr
  %12 = load i32, ptr %11, align 4
  %13 = zext i32 %12 to i64
  %14 = and i64 %13, 3
  %15 = icmp eq i64 %14, 0
  br i1 %15, label %16, label %275
16:
  %17 = shl nsw i64 %2, 1
  %18 = add nsw i64 %8, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i32, ptr %19, align 4
  %21 = lshr i32 %20, 1
  %22 = shl nuw nsw i64 %13, 1
  %23 = add nsw i64 %22, %8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = lshr i32 %25, 1
  %27 = icmp samesign ult i32 %21, %26
  br i1 %27, label %28, label %275
28:
  %29 = icmp eq i64 %2, %13
  br i1 %29, label %1024, label %30
30:
  %31 = add i64 %0, 40
  %32 = inttoptr i64 %31 to ptr
  br label %33
33:
  %34 = phi i64 [ %8, %30 ], [ %204, %237 ]
  %35 = phi i64 [ %13, %30 ], [ %241, %237 ]
  %36 = phi i64 [ %2, %30 ], [ %240, %237 ]
  %37 = and i64 %35, 1
  %38 = and i64 %37, %36
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %40, label %1024
40:
  %41 = icmp ne i64 %37, 0
  %42 = and i64 %35, 255
  %43 = icmp eq i64 %42, 10
  %44 = or i1 %41, %43
  %45 = and i64 %35, 2
  %46 = icmp eq i64 %45, 0
  %47 = select i1 %46, i64 4, i64 255
  %48 = and i64 %47, %35
  %49 = select i1 %44, i64 1, i64 %48
  %50 = and i64 %36, 1
  %51 = icmp ne i64 %50, 0
  %52 = and i64 %36, 255
  %53 = icmp eq i64 %52, 10
  %54 = or i1 %51, %53
  %55 = and i64 %36, 2
  %56 = icmp eq i64 %55, 0
  %57 = select i1 %56, i64 4, i64 255
  %58 = and i64 %57, %36
  %59 = select i1 %54, i64 1, i64 %58
  %60 = icmp ne i64 %49, %59
  %61 = icmp eq i64 %49, 1
  %62 = or i1 %61, %60
  br i1 %62, label %63, label %81
63:
  %64 = icmp eq i64 %49, %59
  %65 = icmp eq i64 %49, 14
  %66 = or i1 %65, %64
  %67 = icmp eq i64 %59, 14
  %68 = or i1 %67, %66
  br i1 %68, label %72, label %69
69:
  %70 = load i64, ptr %32, align 8
  %71 = or i64 %70, 1
  store i64 %71, ptr %32, align 8
  br label %72
72:
  br i1 %61, label %78, label %73
73:
  %74 = icmp samesign ult i64 %49, 7
  br i1 %74, label %75, label %78
75:
  %76 = getelementptr inbounds nuw i64, ptr @1, i64 %49
  %77 = load i64, ptr %76, align 8
  br label %78
78:
  %79 = phi i64 [ %77, %75 ], [ 2, %72 ], [ 0, %73 ]
  %80 = icmp samesign ult i64 %59, 7
  br i1 %80, label %242, label %245
81:
  br i1 %46, label %82, label %1024
82:
  %83 = phi i64 [ %252, %251 ], [ %34, %81 ]
  %84 = icmp eq i64 %49, 4
  %85 = shl nuw nsw i64 %35, 1
  br i1 %84, label %88, label %86
86:
  %87 = shl nsw i64 %36, 1
  br label %202
88:
  %89 = add i64 %83, 4
  %90 = add i64 %89, %85
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = shl nsw i64 %36, 1
  %94 = add i64 %89, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = icmp eq i32 %92, %96
  br i1 %97, label %202, label %98
98:
  %99 = add nsw i64 %83, %85
  %100 = add i64 %99, 4
  %101 = inttoptr i64 %100 to ptr
  %102 = load i32, ptr %101, align 4
  %103 = zext i32 %102 to i64
  %104 = shl nuw nsw i64 %103, 1
  %105 = add nsw i64 %104, %83
  %106 = add i64 %105, 4
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = add nsw i64 %83, %93
  %110 = add i64 %109, 4
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = zext i32 %112 to i64
  %114 = shl nuw nsw i64 %113, 1
  %115 = add nsw i64 %114, %83
  %116 = add i64 %115, 4
  %117 = inttoptr i64 %116 to ptr
  %118 = load i32, ptr %117, align 4
  %119 = icmp eq i32 %118, 6
  %120 = icmp eq i32 %108, 6
  %121 = and i1 %120, %119
  br i1 %121, label %202, label %122
122:
  %123 = inttoptr i64 %115 to ptr
  %124 = load i32, ptr %123, align 4
  %125 = icmp ult i32 %124, 2
  br i1 %125, label %160, label %126
126:
  %127 = and i64 %35, 5
  %128 = icmp eq i64 %127, 4
  br i1 %128, label %129, label %143
129:
  %130 = inttoptr i64 %99 to ptr
  %131 = load i32, ptr %130, align 4
  %132 = and i32 %131, 1
  %133 = icmp eq i32 %132, 0
  br i1 %133, label %143, label %134
134:
  %135 = xor i32 %131, %124
  %136 = icmp ult i32 %135, 2
  br i1 %136, label %137, label %160
137:
  %138 = add nsw i64 %115, 8
  %139 = inttoptr i64 %138 to ptr
  %140 = load i32, ptr %139, align 4
  %141 = and i32 %140, 1
  %142 = icmp eq i32 %141, 0
  br i1 %142, label %198, label %160
143:
  %144 = add nsw i64 %105, 8
  %145 = inttoptr i64 %144 to ptr
  %146 = load i32, ptr %145, align 4
  %147 = zext i32 %146 to i64
  %148 = and i32 %146, 1
  %149 = icmp ne i32 %148, 0
  %150 = and i64 %147, 255
  %151 = icmp eq i64 %150, 10
  %152 = or i1 %149, %151
  br i1 %152, label %160, label %153
153:
  %154 = and i32 %146, 2
  %155 = icmp eq i32 %154, 0
  %156 = select i1 %155, i64 4, i64 254
  %157 = and i64 %156, %147
  %158 = icmp ne i64 %157, 6
  %159 = or i1 %119, %158
  br i1 %159, label %160, label %198
160:
  %161 = inttoptr i64 %105 to ptr
  %162 = load i32, ptr %161, align 4
  %163 = icmp ult i32 %162, 2
  br i1 %163, label %202, label %164
164:
  %165 = and i64 %36, 7
  %166 = icmp eq i64 %165, 4
  br i1 %166, label %167, label %181
167:
  %168 = inttoptr i64 %109 to ptr
  %169 = load i32, ptr %168, align 4
  %170 = and i32 %169, 1
  %171 = icmp eq i32 %170, 0
  br i1 %171, label %181, label %172
172:
  %173 = xor i32 %169, %162
  %174 = icmp ult i32 %173, 2
  br i1 %174, label %175, label %202
175:
  %176 = add nsw i64 %105, 8
  %177 = inttoptr i64 %176 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = and i32 %178, 1
  %180 = icmp eq i32 %179, 0
  br i1 %180, label %198, label %202
181:
  %182 = add nsw i64 %115, 8
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = zext i32 %184 to i64
  %186 = and i32 %184, 1
  %187 = icmp ne i32 %186, 0
  %188 = and i64 %185, 255
  %189 = icmp eq i64 %188, 10
  %190 = or i1 %187, %189
  br i1 %190, label %202, label %191
191:
  %192 = and i32 %184, 2
  %193 = icmp eq i32 %192, 0
  %194 = select i1 %193, i64 4, i64 254
  %195 = and i64 %194, %185
  %196 = icmp ne i64 %195, 6
  %197 = or i1 %120, %196
  br i1 %197, label %202, label %198
198:
  %199 = load i64, ptr %32, align 8
  %200 = or i64 %199, 1
  store i64 %200, ptr %32, align 8
  %201 = load i64, ptr %6, align 8
  br label %202
202:
  %203 = phi i64 [ %87, %86 ], [ %93, %181 ], [ %93, %191 ], [ %93, %160 ], [ %93, %172 ], [ %93, %98 ], [ %93, %175 ], [ %93, %198 ], [ %93, %88 ]
  %204 = phi i64 [ %83, %86 ], [ %83, %181 ], [ %83, %191 ], [ %83, %160 ], [ %83, %172 ], [ %83, %98 ], [ %83, %175 ], [ %201, %198 ], [ %83, %88 ]
  %205 = phi i1 [ false, %86 ], [ true, %181 ], [ true, %191 ], [ true, %160 ], [ true, %172 ], [ true, %98 ], [ true, %175 ], [ true, %198 ], [ false, %88 ]
  %206 = add nsw i64 %204, %85
  %207 = inttoptr i64 %206 to ptr
  %208 = load i32, ptr %207, align 4
  %209 = lshr i32 %208, 1
  %210 = zext nneg i32 %209 to i64
  %211 = add nsw i64 %204, %203
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = lshr i32 %213, 1
  %215 = icmp eq i32 %209, %214
  br i1 %215, label %216, label %1024
216:
  br i1 %205, label %217, label %225
217:
  %218 = add i64 %206, 4
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = add i64 %211, 4
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  %224 = icmp eq i32 %220, %223
  br i1 %224, label %1024, label %237
225:
  %226 = add nsw i64 %206, 8
  %227 = add nsw i64 %211, 8
  br label %253
228:
  %229 = shl i64 %273, 2
  %230 = add i64 %229, %226
  %231 = inttoptr i64 %230 to ptr
  %232 = load i32, ptr %231, align 4
  %233 = add i64 %229, %227
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = icmp eq i32 %232, %235
  br i1 %236, label %1024, label %237
237:
  %238 = phi i32 [ %232, %228 ], [ %220, %217 ]
  %239 = phi i32 [ %235, %228 ], [ %223, %217 ]
  %240 = zext i32 %239 to i64
  %241 = zext i32 %238 to i64
  br label %33
242:
  %243 = getelementptr inbounds nuw i64, ptr @2, i64 %59
  %244 = load i64, ptr %243, align 8
  br label %245
245:
  %246 = phi i64 [ 0, %78 ], [ %244, %242 ]
  %247 = icmp eq i64 %79, %246
  %248 = xor i1 %61, true
  %249 = and i1 %247, %248
  %250 = and i1 %46, %249
  br i1 %250, label %251, label %1024
251:
  %252 = load i64, ptr %6, align 8
  br label %82
253:
  %254 = phi i64 [ 0, %225 ], [ %270, %269 ]
  %255 = shl nsw i64 %254, 2
  %256 = add nsw i64 %255, %226
  %257 = add nsw i64 %255, %227
  %258 = inttoptr i64 %256 to ptr
  %259 = load <8 x i32>, ptr %258, align 4
  %260 = inttoptr i64 %257 to ptr
  %261 = load <8 x i32>, ptr %260, align 4
  %262 = icmp ne <8 x i32> %259, %261
  %263 = bitcast <8 x i1> %262 to i8
  %264 = icmp eq i8 %263, 0
  br i1 %264, label %269, label %265
265:
  %266 = tail call i8 @llvm.cttz.i8(i8 %263, i1 true)
  %267 = zext nneg i8 %266 to i64
  %268 = or disjoint i64 %254, %267
  br label %272
269:
  %270 = add nuw nsw i64 %254, 8
  %271 = icmp samesign ult i64 %270, %210
  br i1 %271, label %253, label %272
272:
  %273 = phi i64 [ %268, %265 ], [ %270, %269 ]
  %274 = icmp slt i64 %273, %210
  br i1 %274, label %228, label %1024
275:
  %276 = add i64 %9, 4
  %277 = inttoptr i64 %276 to ptr
  %278 = load i32, ptr %277, align 4
  %279 = zext i32 %278 to i64
  %280 = and i64 %2, 1
  %281 = icmp ne i64 %280, 0
  %282 = and i64 %2, 255
  %283 = icmp eq i64 %282, 10
  %284 = or i1 %281, %283
  %285 = and i64 %2, 2
  %286 = icmp eq i64 %285, 0
  %287 = select i1 %286, i64 4, i64 255
  %288 = and i64 %287, %2
  %289 = select i1 %284, i64 1, i64 %288
  %290 = icmp eq i64 %289, %279
  %291 = icmp eq i32 %278, 14
  %292 = or i1 %291, %290
  %293 = icmp eq i64 %289, 14
  %294 = or i1 %293, %292
  br i1 %294, label %300, label %295
295:
  %296 = add i64 %0, 40
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = or i64 %298, 1
  store i64 %299, ptr %297, align 8
  br label %1024
300:
  %301 = and i64 %2, 3
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %303, label %1024
303:
  %304 = inttoptr i64 %9 to ptr
  %305 = load i32, ptr %304, align 4
  %306 = icmp ult i32 %305, 2
  br i1 %306, label %1024, label %307
307:
  %308 = lshr i32 %305, 1
  %309 = zext nneg i32 %308 to i64
  %310 = icmp ugt i32 %305, 257
  br i1 %310, label %1020, label %311
311:
  %312 = and i64 %2, 4
  %313 = icmp eq i64 %312, 0
  %314 = shl nsw i64 %2, 1
  br i1 %313, label %322, label %315
315:
  %316 = or disjoint i64 %314, 4
  %317 = add i64 %316, %8
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %320, -7046029254386353131
  br label %322
322:
  %323 = phi i64 [ %321, %315 ], [ -7046029254386353131, %311 ]
  %324 = add nsw i64 %8, %314
  %325 = inttoptr i64 %324 to ptr
  %326 = load i32, ptr %325, align 4
  %327 = icmp ult i32 %326, 2
  br i1 %327, label %344, label %328
328:
  %329 = add nsw i64 %324, 8
  %330 = inttoptr i64 %329 to ptr
  %331 = load i32, ptr %330, align 4
  %332 = zext i32 %331 to i64
  %333 = and i32 %331, 1
  %334 = icmp ne i32 %333, 0
  %335 = and i64 %332, 255
  %336 = icmp eq i64 %335, 10
  %337 = or i1 %334, %336
  br i1 %337, label %344, label %338
338:
  %339 = and i32 %331, 2
  %340 = icmp eq i32 %339, 0
  %341 = select i1 %340, i64 4, i64 254
  %342 = and i64 %341, %332
  %343 = xor i64 %342, -2960836687051489901
  br label %344
344:
  %345 = phi i64 [ -2960836687051489901, %322 ], [ %343, %338 ], [ -2960836687051489902, %328 ]
  %346 = zext i64 %323 to i128
  %347 = zext i64 %345 to i128
  %348 = mul nuw i128 %347, %346
  %349 = lshr i128 %348, 64
  %350 = xor i128 %349, %348
  %351 = trunc i128 %350 to i64
  %352 = and i64 %351, 15
  %353 = add nsw i64 %0, 36348416
  %354 = shl nuw nsw i64 %352, 12
  %355 = add nsw i64 %353, %354
  %356 = add i64 %355, 4092
  %357 = inttoptr i64 %356 to ptr
  %358 = load i32, ptr %357, align 4
  %359 = icmp eq i32 %358, 512
  br i1 %359, label %1020, label %360
360:
  %361 = add i64 %0, 40
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = icmp eq i64 %363, 0
  br i1 %364, label %365, label %1020
365:
  %366 = shl nuw nsw i64 %352, 32
  %367 = or i64 %366, %1
  %368 = xor i64 %367, -7046029254386353131
  %369 = zext i64 %368 to i128
  %370 = mul nuw i128 %369, 15485907386658061765
  %371 = lshr i128 %370, 64
  %372 = xor i128 %371, %370
  %373 = trunc i128 %372 to i64
  %374 = add nsw i64 %0, 35914240
  %375 = and i64 %373, 32752
  %376 = add nsw i64 %374, %375
  %377 = add i64 %376, 8
  %378 = inttoptr i64 %377 to ptr
  %379 = load i64, ptr %378, align 8
  %380 = inttoptr i64 %376 to ptr
  %381 = load i64, ptr %380, align 8
  %382 = and i64 %379, 4294967295
  %383 = icmp ne i64 %381, %367
  %384 = icmp ne i64 %382, 86
  %385 = or i1 %383, %384
  %386 = icmp ult i64 %379, 4294967296
  %387 = or i1 %386, %385
  br i1 %387, label %388, label %394
388:
  %389 = add i64 %7, 8
  br label %703
390:
  %391 = load i64, ptr %362, align 8
  %392 = icmp eq i64 %391, 0
  br i1 %392, label %393, label %394
393:
  store i64 %367, ptr %380, align 8
  store i64 1108101562454, ptr %378, align 8
  br label %394
394:
  %395 = xor i64 %2, -7046029254386353131
  %396 = zext i64 %395 to i128
  %397 = mul nuw i128 %396, 15485907386658061715
  %398 = lshr i128 %397, 64
  %399 = xor i128 %398, %397
  %400 = trunc i128 %399 to i64
  %401 = and i64 %400, 4294967295
  %402 = mul nuw nsw i64 %401, 1023
  %403 = lshr i64 %402, 32
  %404 = shl nuw nsw i64 %403, 2
  %405 = add i64 %355, %404
  %406 = inttoptr i64 %405 to ptr
  %407 = load i32, ptr %406, align 4
  %408 = zext i32 %407 to i64
  %409 = icmp eq i64 %2, %408
  br i1 %409, label %1024, label %410
410:
  %411 = phi i64 [ %696, %693 ], [ %403, %394 ]
  %412 = shl i64 %411, 2
  %413 = add i64 %412, %355
  %414 = inttoptr i64 %413 to ptr
  %415 = load i32, ptr %414, align 4
  %416 = icmp eq i32 %415, 0
  br i1 %416, label %417, label %693
417:
  %418 = load i32, ptr %357, align 4
  %419 = icmp ult i32 %418, 511
  br label %689
420:
  %421 = shl i64 %691, 2
  %422 = add i64 %421, %355
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = icmp eq i32 %424, 0
  br i1 %425, label %675, label %426
426:
  %427 = load i64, ptr %362, align 8
  store i64 0, ptr %362, align 8
  %428 = zext i32 %424 to i64
  %429 = icmp eq i64 %2, %428
  br i1 %429, label %672, label %430
430:
  %431 = phi i64 [ %600, %633 ], [ 0, %426 ]
  %432 = phi i64 [ %637, %633 ], [ %2, %426 ]
  %433 = phi i64 [ %636, %633 ], [ %428, %426 ]
  %434 = and i64 %432, 1
  %435 = and i64 %434, %433
  %436 = icmp eq i64 %435, 0
  br i1 %436, label %437, label %669
437:
  %438 = and i64 %433, 1
  %439 = icmp ne i64 %438, 0
  %440 = and i64 %433, 255
  %441 = icmp eq i64 %440, 10
  %442 = or i1 %439, %441
  %443 = and i64 %433, 2
  %444 = icmp eq i64 %443, 0
  %445 = select i1 %444, i64 4, i64 255
  %446 = and i64 %445, %433
  %447 = select i1 %442, i64 1, i64 %446
  %448 = icmp ne i64 %434, 0
  %449 = and i64 %432, 255
  %450 = icmp eq i64 %449, 10
  %451 = or i1 %448, %450
  %452 = and i64 %432, 2
  %453 = icmp eq i64 %452, 0
  %454 = select i1 %453, i64 4, i64 255
  %455 = and i64 %454, %432
  %456 = select i1 %451, i64 1, i64 %455
  %457 = icmp ne i64 %447, %456
  %458 = icmp eq i64 %447, 1
  %459 = or i1 %457, %458
  br i1 %459, label %460, label %477
460:
  %461 = icmp eq i64 %447, %456
  %462 = icmp eq i64 %447, 14
  %463 = or i1 %461, %462
  %464 = icmp eq i64 %456, 14
  %465 = or i1 %464, %463
  br i1 %465, label %467, label %466
466:
  store i64 1, ptr %362, align 8
  br label %467
467:
  %468 = phi i64 [ %431, %460 ], [ 1, %466 ]
  br i1 %458, label %474, label %469
469:
  %470 = icmp samesign ult i64 %447, 7
  br i1 %470, label %471, label %474
471:
  %472 = getelementptr inbounds nuw i64, ptr @1, i64 %447
  %473 = load i64, ptr %472, align 8
  br label %474
474:
  %475 = phi i64 [ %473, %471 ], [ 2, %467 ], [ 0, %469 ]
  %476 = icmp samesign ult i64 %456, 7
  br i1 %476, label %638, label %641
477:
  br i1 %444, label %478, label %669
478:
  %479 = phi i64 [ %468, %641 ], [ %431, %477 ]
  %480 = icmp eq i64 %447, 4
  %481 = load i64, ptr %6, align 8
  %482 = shl nuw nsw i64 %433, 1
  br i1 %480, label %485, label %483
483:
  %484 = shl nsw i64 %432, 1
  br label %597
485:
  %486 = add i64 %481, 4
  %487 = add i64 %486, %482
  %488 = inttoptr i64 %487 to ptr
  %489 = load i32, ptr %488, align 4
  %490 = shl nsw i64 %432, 1
  %491 = add i64 %486, %490
  %492 = inttoptr i64 %491 to ptr
  %493 = load i32, ptr %492, align 4
  %494 = icmp eq i32 %489, %493
  br i1 %494, label %597, label %495
495:
  %496 = add nsw i64 %481, %482
  %497 = add i64 %496, 4
  %498 = inttoptr i64 %497 to ptr
  %499 = load i32, ptr %498, align 4
  %500 = zext i32 %499 to i64
  %501 = shl nuw nsw i64 %500, 1
  %502 = add nsw i64 %501, %481
  %503 = add i64 %502, 4
  %504 = inttoptr i64 %503 to ptr
  %505 = load i32, ptr %504, align 4
  %506 = add nsw i64 %481, %490
  %507 = add i64 %506, 4
  %508 = inttoptr i64 %507 to ptr
  %509 = load i32, ptr %508, align 4
  %510 = zext i32 %509 to i64
  %511 = shl nuw nsw i64 %510, 1
  %512 = add nsw i64 %511, %481
  %513 = add i64 %512, 4
  %514 = inttoptr i64 %513 to ptr
  %515 = load i32, ptr %514, align 4
  %516 = icmp eq i32 %515, 6
  %517 = icmp eq i32 %505, 6
  %518 = and i1 %517, %516
  br i1 %518, label %597, label %519
519:
  %520 = inttoptr i64 %512 to ptr
  %521 = load i32, ptr %520, align 4
  %522 = icmp ult i32 %521, 2
  br i1 %522, label %557, label %523
523:
  %524 = and i64 %433, 5
  %525 = icmp eq i64 %524, 4
  br i1 %525, label %526, label %540
526:
  %527 = inttoptr i64 %496 to ptr
  %528 = load i32, ptr %527, align 4
  %529 = and i32 %528, 1
  %530 = icmp eq i32 %529, 0
  br i1 %530, label %540, label %531
531:
  %532 = xor i32 %528, %521
  %533 = icmp ult i32 %532, 2
  br i1 %533, label %534, label %557
534:
  %535 = add nsw i64 %512, 8
  %536 = inttoptr i64 %535 to ptr
  %537 = load i32, ptr %536, align 4
  %538 = and i32 %537, 1
  %539 = icmp eq i32 %538, 0
  br i1 %539, label %595, label %557
540:
  %541 = add nsw i64 %502, 8
  %542 = inttoptr i64 %541 to ptr
  %543 = load i32, ptr %542, align 4
  %544 = zext i32 %543 to i64
  %545 = and i32 %543, 1
  %546 = icmp ne i32 %545, 0
  %547 = and i64 %544, 255
  %548 = icmp eq i64 %547, 10
  %549 = or i1 %546, %548
  br i1 %549, label %557, label %550
550:
  %551 = and i32 %543, 2
  %552 = icmp eq i32 %551, 0
  %553 = select i1 %552, i64 4, i64 254
  %554 = and i64 %553, %544
  %555 = icmp ne i64 %554, 6
  %556 = or i1 %516, %555
  br i1 %556, label %557, label %595
557:
  %558 = inttoptr i64 %502 to ptr
  %559 = load i32, ptr %558, align 4
  %560 = icmp ult i32 %559, 2
  br i1 %560, label %597, label %561
561:
  %562 = and i64 %432, 7
  %563 = icmp eq i64 %562, 4
  br i1 %563, label %564, label %578
564:
  %565 = inttoptr i64 %506 to ptr
  %566 = load i32, ptr %565, align 4
  %567 = and i32 %566, 1
  %568 = icmp eq i32 %567, 0
  br i1 %568, label %578, label %569
569:
  %570 = xor i32 %566, %559
  %571 = icmp ult i32 %570, 2
  br i1 %571, label %572, label %597
572:
  %573 = add nsw i64 %502, 8
  %574 = inttoptr i64 %573 to ptr
  %575 = load i32, ptr %574, align 4
  %576 = and i32 %575, 1
  %577 = icmp eq i32 %576, 0
  br i1 %577, label %595, label %597
578:
  %579 = add nsw i64 %512, 8
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = zext i32 %581 to i64
  %583 = and i32 %581, 1
  %584 = icmp ne i32 %583, 0
  %585 = and i64 %582, 255
  %586 = icmp eq i64 %585, 10
  %587 = or i1 %584, %586
  br i1 %587, label %597, label %588
588:
  %589 = and i32 %581, 2
  %590 = icmp eq i32 %589, 0
  %591 = select i1 %590, i64 4, i64 254
  %592 = and i64 %591, %582
  %593 = icmp eq i64 %592, 6
  br i1 %593, label %594, label %597
594:
  br i1 %517, label %597, label %595
595:
  store i64 1, ptr %362, align 8
  %596 = load i64, ptr %6, align 8
  br label %597
597:
  %598 = phi i64 [ %484, %483 ], [ %490, %578 ], [ %490, %588 ], [ %490, %557 ], [ %490, %569 ], [ %490, %495 ], [ %490, %594 ], [ %490, %595 ], [ %490, %485 ], [ %490, %572 ]
  %599 = phi i64 [ %481, %483 ], [ %481, %578 ], [ %481, %588 ], [ %481, %557 ], [ %481, %569 ], [ %481, %495 ], [ %481, %594 ], [ %596, %595 ], [ %481, %485 ], [ %481, %572 ]
  %600 = phi i64 [ %479, %483 ], [ %479, %578 ], [ %479, %588 ], [ %479, %557 ], [ %479, %569 ], [ %479, %495 ], [ %479, %594 ], [ 1, %595 ], [ %479, %485 ], [ %479, %572 ]
  %601 = phi i1 [ false, %483 ], [ true, %578 ], [ true, %588 ], [ true, %557 ], [ true, %569 ], [ true, %495 ], [ true, %594 ], [ true, %595 ], [ false, %485 ], [ true, %572 ]
  %602 = add nsw i64 %599, %482
  %603 = inttoptr i64 %602 to ptr
  %604 = load i32, ptr %603, align 4
  %605 = lshr i32 %604, 1
  %606 = zext nneg i32 %605 to i64
  %607 = add nsw i64 %599, %598
  %608 = inttoptr i64 %607 to ptr
  %609 = load i32, ptr %608, align 4
  %610 = lshr i32 %609, 1
  %611 = icmp eq i32 %605, %610
  br i1 %611, label %612, label %669
612:
  br i1 %601, label %613, label %621
613:
  %614 = add i64 %602, 4
  %615 = inttoptr i64 %614 to ptr
  %616 = load i32, ptr %615, align 4
  %617 = add i64 %607, 4
  %618 = inttoptr i64 %617 to ptr
  %619 = load i32, ptr %618, align 4
  %620 = icmp eq i32 %619, %616
  br i1 %620, label %669, label %633
621:
  %622 = add nsw i64 %602, 8
  %623 = add nsw i64 %607, 8
  br label %647
624:
  %625 = shl i64 %667, 2
  %626 = add i64 %625, %622
  %627 = inttoptr i64 %626 to ptr
  %628 = load i32, ptr %627, align 4
  %629 = add i64 %625, %623
  %630 = inttoptr i64 %629 to ptr
  %631 = load i32, ptr %630, align 4
  %632 = icmp eq i32 %628, %631
  br i1 %632, label %669, label %633
633:
  %634 = phi i32 [ %631, %624 ], [ %619, %613 ]
  %635 = phi i32 [ %628, %624 ], [ %616, %613 ]
  %636 = zext i32 %635 to i64
  %637 = zext i32 %634 to i64
  br label %430
638:
  %639 = getelementptr inbounds nuw i64, ptr @2, i64 %456
  %640 = load i64, ptr %639, align 8
  br label %641
641:
  %642 = phi i64 [ 0, %474 ], [ %640, %638 ]
  %643 = icmp eq i64 %475, %642
  %644 = xor i1 %458, true
  %645 = and i1 %643, %644
  %646 = and i1 %444, %645
  br i1 %646, label %478, label %669
647:
  %648 = phi i64 [ 0, %621 ], [ %664, %663 ]
  %649 = shl nsw i64 %648, 2
  %650 = add nsw i64 %649, %622
  %651 = add nsw i64 %649, %623
  %652 = inttoptr i64 %650 to ptr
  %653 = load <8 x i32>, ptr %652, align 4
  %654 = inttoptr i64 %651 to ptr
  %655 = load <8 x i32>, ptr %654, align 4
  %656 = icmp ne <8 x i32> %653, %655
  %657 = bitcast <8 x i1> %656 to i8
  %658 = icmp eq i8 %657, 0
  br i1 %658, label %663, label %659
659:
  %660 = tail call i8 @llvm.cttz.i8(i8 %657, i1 true)
  %661 = zext nneg i8 %660 to i64
  %662 = or disjoint i64 %648, %661
  br label %666
663:
  %664 = add nuw nsw i64 %648, 8
  %665 = icmp samesign ult i64 %664, %606
  br i1 %665, label %647, label %666
666:
  %667 = phi i64 [ %662, %659 ], [ %664, %663 ]
  %668 = icmp slt i64 %667, %606
  br i1 %668, label %624, label %669
669:
  %670 = phi i64 [ %600, %613 ], [ %431, %430 ], [ %431, %477 ], [ %600, %597 ], [ %600, %666 ], [ %600, %624 ], [ %468, %641 ]
  %671 = icmp eq i64 %670, 0
  br label %672
672:
  %673 = phi i1 [ true, %426 ], [ %671, %669 ]
  store i64 %427, ptr %362, align 8
  %674 = icmp eq i64 %692, 1023
  br i1 %674, label %684, label %677
675:
  %676 = icmp eq i64 %692, 1023
  br i1 %676, label %679, label %677
677:
  %678 = phi i1 [ %673, %672 ], [ false, %682 ], [ true, %675 ]
  br label %689
679:
  %680 = add i32 %418, 1
  store i32 %680, ptr %357, align 4
  %681 = trunc i64 %2 to i32
  store i32 %681, ptr %414, align 4
  br label %1024
682:
  %683 = icmp eq i64 %692, 1023
  br i1 %683, label %1018, label %677
684:
  %685 = add i32 %418, 1
  %686 = select i1 %673, i32 %685, i32 512
  store i32 %686, ptr %357, align 4
  %687 = trunc i64 %2 to i32
  %688 = select i1 %673, i32 %687, i32 0
  store i32 %688, ptr %414, align 4
  br i1 %673, label %1024, label %1020
689:
  %690 = phi i1 [ %419, %417 ], [ %678, %677 ]
  %691 = phi i64 [ 0, %417 ], [ %692, %677 ]
  %692 = add nuw nsw i64 %691, 1
  br i1 %690, label %420, label %682
693:
  %694 = icmp eq i64 %411, 0
  %695 = add nsw i64 %411, -1
  %696 = select i1 %694, i64 1022, i64 %695
  %697 = shl i64 %696, 2
  %698 = add i64 %697, %355
  %699 = inttoptr i64 %698 to ptr
  %700 = load i32, ptr %699, align 4
  %701 = zext i32 %700 to i64
  %702 = icmp eq i64 %2, %701
  br i1 %702, label %1024, label %410
703:
  %704 = phi i64 [ 0, %388 ], [ %705, %1003 ]
  %705 = add nuw nsw i64 %704, 1
  %706 = shl i64 %704, 2
  %707 = load i64, ptr %6, align 8
  %708 = add i64 %389, %706
  %709 = add i64 %708, %707
  %710 = inttoptr i64 %709 to ptr
  %711 = load i32, ptr %710, align 4
  %712 = zext i32 %711 to i64
  %713 = xor i64 %712, -7046029254386353131
  %714 = zext i64 %713 to i128
  %715 = mul nuw i128 %714, 15485907386658061715
  %716 = lshr i128 %715, 64
  %717 = xor i128 %716, %715
  %718 = trunc i128 %717 to i64
  %719 = and i64 %718, 4294967295
  %720 = mul nuw nsw i64 %719, 1023
  %721 = lshr i64 %720, 32
  %722 = shl nuw nsw i64 %721, 2
  %723 = add i64 %722, %355
  %724 = inttoptr i64 %723 to ptr
  %725 = load i32, ptr %724, align 4
  %726 = icmp eq i32 %725, %711
  br i1 %726, label %1003, label %727
727:
  %728 = phi i64 [ %1012, %1009 ], [ %721, %703 ]
  %729 = shl i64 %728, 2
  %730 = add i64 %729, %355
  %731 = inttoptr i64 %730 to ptr
  %732 = load i32, ptr %731, align 4
  %733 = icmp eq i32 %732, 0
  br i1 %733, label %734, label %1009
734:
  %735 = load i32, ptr %357, align 4
  %736 = icmp ult i32 %735, 511
  br label %1005
737:
  %738 = shl i64 %1007, 2
  %739 = add i64 %738, %355
  %740 = inttoptr i64 %739 to ptr
  %741 = load i32, ptr %740, align 4
  %742 = icmp eq i32 %741, 0
  br i1 %742, label %991, label %743
743:
  %744 = load i64, ptr %362, align 8
  store i64 0, ptr %362, align 8
  %745 = icmp eq i32 %711, %741
  br i1 %745, label %988, label %746
746:
  %747 = phi i64 [ %917, %950 ], [ 0, %743 ]
  %748 = phi i64 [ %953, %950 ], [ %712, %743 ]
  %749 = phi i32 [ %952, %950 ], [ %741, %743 ]
  %750 = zext i32 %749 to i64
  %751 = and i64 %748, 1
  %752 = and i64 %751, %750
  %753 = icmp eq i64 %752, 0
  br i1 %753, label %754, label %985
754:
  %755 = and i64 %750, 1
  %756 = icmp ne i64 %755, 0
  %757 = and i64 %750, 255
  %758 = icmp eq i64 %757, 10
  %759 = or i1 %756, %758
  %760 = and i64 %750, 2
  %761 = icmp eq i64 %760, 0
  %762 = select i1 %761, i64 4, i64 255
  %763 = and i64 %762, %750
  %764 = select i1 %759, i64 1, i64 %763
  %765 = icmp ne i64 %751, 0
  %766 = and i64 %748, 255
  %767 = icmp eq i64 %766, 10
  %768 = or i1 %765, %767
  %769 = and i64 %748, 2
  %770 = icmp eq i64 %769, 0
  %771 = select i1 %770, i64 4, i64 255
  %772 = and i64 %771, %748
  %773 = select i1 %768, i64 1, i64 %772
  %774 = icmp ne i64 %764, %773
  %775 = icmp eq i64 %764, 1
  %776 = or i1 %774, %775
  br i1 %776, label %777, label %794
777:
  %778 = icmp eq i64 %764, %773
  %779 = icmp eq i64 %764, 14
  %780 = or i1 %778, %779
  %781 = icmp eq i64 %773, 14
  %782 = or i1 %781, %780
  br i1 %782, label %784, label %783
783:
  store i64 1, ptr %362, align 8
  br label %784
784:
  %785 = phi i64 [ %747, %777 ], [ 1, %783 ]
  br i1 %775, label %791, label %786
786:
  %787 = icmp samesign ult i64 %764, 7
  br i1 %787, label %788, label %791
788:
  %789 = getelementptr inbounds nuw i64, ptr @1, i64 %764
  %790 = load i64, ptr %789, align 8
  br label %791
791:
  %792 = phi i64 [ %790, %788 ], [ 2, %784 ], [ 0, %786 ]
  %793 = icmp samesign ult i64 %773, 7
  br i1 %793, label %954, label %957
794:
  br i1 %761, label %795, label %985
795:
  %796 = phi i64 [ %785, %957 ], [ %747, %794 ]
  %797 = icmp eq i64 %764, 4
  %798 = load i64, ptr %6, align 8
  %799 = shl nuw nsw i64 %750, 1
  br i1 %797, label %802, label %800
800:
  %801 = shl nuw nsw i64 %748, 1
  br label %914
802:
  %803 = add i64 %798, 4
  %804 = add i64 %803, %799
  %805 = inttoptr i64 %804 to ptr
  %806 = load i32, ptr %805, align 4
  %807 = shl nuw nsw i64 %748, 1
  %808 = add i64 %803, %807
  %809 = inttoptr i64 %808 to ptr
  %810 = load i32, ptr %809, align 4
  %811 = icmp eq i32 %806, %810
  br i1 %811, label %914, label %812
812:
  %813 = add nsw i64 %798, %799
  %814 = add i64 %813, 4
  %815 = inttoptr i64 %814 to ptr
  %816 = load i32, ptr %815, align 4
  %817 = zext i32 %816 to i64
  %818 = shl nuw nsw i64 %817, 1
  %819 = add nsw i64 %818, %798
  %820 = add i64 %819, 4
  %821 = inttoptr i64 %820 to ptr
  %822 = load i32, ptr %821, align 4
  %823 = add nsw i64 %798, %807
  %824 = add i64 %823, 4
  %825 = inttoptr i64 %824 to ptr
  %826 = load i32, ptr %825, align 4
  %827 = zext i32 %826 to i64
  %828 = shl nuw nsw i64 %827, 1
  %829 = add nsw i64 %828, %798
  %830 = add i64 %829, 4
  %831 = inttoptr i64 %830 to ptr
  %832 = load i32, ptr %831, align 4
  %833 = icmp eq i32 %832, 6
  %834 = icmp eq i32 %822, 6
  %835 = and i1 %834, %833
  br i1 %835, label %914, label %836
836:
  %837 = inttoptr i64 %829 to ptr
  %838 = load i32, ptr %837, align 4
  %839 = icmp ult i32 %838, 2
  br i1 %839, label %874, label %840
840:
  %841 = and i64 %750, 5
  %842 = icmp eq i64 %841, 4
  br i1 %842, label %843, label %857
843:
  %844 = inttoptr i64 %813 to ptr
  %845 = load i32, ptr %844, align 4
  %846 = and i32 %845, 1
  %847 = icmp eq i32 %846, 0
  br i1 %847, label %857, label %848
848:
  %849 = xor i32 %845, %838
  %850 = icmp ult i32 %849, 2
  br i1 %850, label %851, label %874
851:
  %852 = add nsw i64 %829, 8
  %853 = inttoptr i64 %852 to ptr
  %854 = load i32, ptr %853, align 4
  %855 = and i32 %854, 1
  %856 = icmp eq i32 %855, 0
  br i1 %856, label %912, label %874
857:
  %858 = add nsw i64 %819, 8
  %859 = inttoptr i64 %858 to ptr
  %860 = load i32, ptr %859, align 4
  %861 = zext i32 %860 to i64
  %862 = and i32 %860, 1
  %863 = icmp ne i32 %862, 0
  %864 = and i64 %861, 255
  %865 = icmp eq i64 %864, 10
  %866 = or i1 %863, %865
  br i1 %866, label %874, label %867
867:
  %868 = and i32 %860, 2
  %869 = icmp eq i32 %868, 0
  %870 = select i1 %869, i64 4, i64 254
  %871 = and i64 %870, %861
  %872 = icmp ne i64 %871, 6
  %873 = or i1 %833, %872
  br i1 %873, label %874, label %912
874:
  %875 = inttoptr i64 %819 to ptr
  %876 = load i32, ptr %875, align 4
  %877 = icmp ult i32 %876, 2
  br i1 %877, label %914, label %878
878:
  %879 = and i64 %748, 7
  %880 = icmp eq i64 %879, 4
  br i1 %880, label %881, label %895
881:
  %882 = inttoptr i64 %823 to ptr
  %883 = load i32, ptr %882, align 4
  %884 = and i32 %883, 1
  %885 = icmp eq i32 %884, 0
  br i1 %885, label %895, label %886
886:
  %887 = xor i32 %883, %876
  %888 = icmp ult i32 %887, 2
  br i1 %888, label %889, label %914
889:
  %890 = add nsw i64 %819, 8
  %891 = inttoptr i64 %890 to ptr
  %892 = load i32, ptr %891, align 4
  %893 = and i32 %892, 1
  %894 = icmp eq i32 %893, 0
  br i1 %894, label %912, label %914
895:
  %896 = add nsw i64 %829, 8
  %897 = inttoptr i64 %896 to ptr
  %898 = load i32, ptr %897, align 4
  %899 = zext i32 %898 to i64
  %900 = and i32 %898, 1
  %901 = icmp ne i32 %900, 0
  %902 = and i64 %899, 255
  %903 = icmp eq i64 %902, 10
  %904 = or i1 %901, %903
  br i1 %904, label %914, label %905
905:
  %906 = and i32 %898, 2
  %907 = icmp eq i32 %906, 0
  %908 = select i1 %907, i64 4, i64 254
  %909 = and i64 %908, %899
  %910 = icmp eq i64 %909, 6
  br i1 %910, label %911, label %914
911:
  br i1 %834, label %914, label %912
912:
  store i64 1, ptr %362, align 8
  %913 = load i64, ptr %6, align 8
  br label %914
914:
  %915 = phi i64 [ %801, %800 ], [ %807, %895 ], [ %807, %905 ], [ %807, %874 ], [ %807, %886 ], [ %807, %812 ], [ %807, %911 ], [ %807, %912 ], [ %807, %802 ], [ %807, %889 ]
  %916 = phi i64 [ %798, %800 ], [ %798, %895 ], [ %798, %905 ], [ %798, %874 ], [ %798, %886 ], [ %798, %812 ], [ %798, %911 ], [ %913, %912 ], [ %798, %802 ], [ %798, %889 ]
  %917 = phi i64 [ %796, %800 ], [ %796, %895 ], [ %796, %905 ], [ %796, %874 ], [ %796, %886 ], [ %796, %812 ], [ %796, %911 ], [ 1, %912 ], [ %796, %802 ], [ %796, %889 ]
  %918 = phi i1 [ false, %800 ], [ true, %895 ], [ true, %905 ], [ true, %874 ], [ true, %886 ], [ true, %812 ], [ true, %911 ], [ true, %912 ], [ false, %802 ], [ true, %889 ]
  %919 = add nsw i64 %916, %799
  %920 = inttoptr i64 %919 to ptr
  %921 = load i32, ptr %920, align 4
  %922 = lshr i32 %921, 1
  %923 = zext nneg i32 %922 to i64
  %924 = add nsw i64 %916, %915
  %925 = inttoptr i64 %924 to ptr
  %926 = load i32, ptr %925, align 4
  %927 = lshr i32 %926, 1
  %928 = icmp eq i32 %922, %927
  br i1 %928, label %929, label %985
929:
  br i1 %918, label %930, label %938
930:
  %931 = add i64 %919, 4
  %932 = inttoptr i64 %931 to ptr
  %933 = load i32, ptr %932, align 4
  %934 = add i64 %924, 4
  %935 = inttoptr i64 %934 to ptr
  %936 = load i32, ptr %935, align 4
  %937 = icmp eq i32 %936, %933
  br i1 %937, label %985, label %950
938:
  %939 = add nsw i64 %919, 8
  %940 = add nsw i64 %924, 8
  br label %963
941:
  %942 = shl i64 %983, 2
  %943 = add i64 %942, %939
  %944 = inttoptr i64 %943 to ptr
  %945 = load i32, ptr %944, align 4
  %946 = add i64 %942, %940
  %947 = inttoptr i64 %946 to ptr
  %948 = load i32, ptr %947, align 4
  %949 = icmp eq i32 %945, %948
  br i1 %949, label %985, label %950
950:
  %951 = phi i32 [ %948, %941 ], [ %936, %930 ]
  %952 = phi i32 [ %945, %941 ], [ %933, %930 ]
  %953 = zext i32 %951 to i64
  br label %746
954:
  %955 = getelementptr inbounds nuw i64, ptr @2, i64 %773
  %956 = load i64, ptr %955, align 8
  br label %957
957:
  %958 = phi i64 [ 0, %791 ], [ %956, %954 ]
  %959 = icmp eq i64 %792, %958
  %960 = xor i1 %775, true
  %961 = and i1 %959, %960
  %962 = and i1 %761, %961
  br i1 %962, label %795, label %985
963:
  %964 = phi i64 [ 0, %938 ], [ %980, %979 ]
  %965 = shl nsw i64 %964, 2
  %966 = add nsw i64 %965, %939
  %967 = add nsw i64 %965, %940
  %968 = inttoptr i64 %966 to ptr
  %969 = load <8 x i32>, ptr %968, align 4
  %970 = inttoptr i64 %967 to ptr
  %971 = load <8 x i32>, ptr %970, align 4
  %972 = icmp ne <8 x i32> %969, %971
  %973 = bitcast <8 x i1> %972 to i8
  %974 = icmp eq i8 %973, 0
  br i1 %974, label %979, label %975
975:
  %976 = tail call i8 @llvm.cttz.i8(i8 %973, i1 true)
  %977 = zext nneg i8 %976 to i64
  %978 = or disjoint i64 %964, %977
  br label %982
979:
  %980 = add nuw nsw i64 %964, 8
  %981 = icmp samesign ult i64 %980, %923
  br i1 %981, label %963, label %982
982:
  %983 = phi i64 [ %978, %975 ], [ %980, %979 ]
  %984 = icmp slt i64 %983, %923
  br i1 %984, label %941, label %985
985:
  %986 = phi i64 [ %917, %930 ], [ %747, %746 ], [ %747, %794 ], [ %917, %914 ], [ %917, %982 ], [ %917, %941 ], [ %785, %957 ]
  %987 = icmp eq i64 %986, 0
  br label %988
988:
  %989 = phi i1 [ true, %743 ], [ %987, %985 ]
  store i64 %744, ptr %362, align 8
  %990 = icmp eq i64 %1008, 1023
  br i1 %990, label %999, label %993
991:
  %992 = icmp eq i64 %1008, 1023
  br i1 %992, label %995, label %993
993:
  %994 = phi i1 [ %989, %988 ], [ false, %997 ], [ true, %991 ]
  br label %1005
995:
  %996 = add i32 %735, 1
  store i32 %996, ptr %357, align 4
  store i32 %711, ptr %731, align 4
  br label %1003
997:
  %998 = icmp eq i64 %1008, 1023
  br i1 %998, label %1018, label %993
999:
  %1000 = add i32 %735, 1
  %1001 = select i1 %989, i32 %1000, i32 512
  store i32 %1001, ptr %357, align 4
  %1002 = select i1 %989, i32 %711, i32 0
  store i32 %1002, ptr %731, align 4
  br i1 %989, label %1003, label %1020
1003:
  %1004 = icmp eq i64 %705, %309
  br i1 %1004, label %390, label %703
1005:
  %1006 = phi i1 [ %736, %734 ], [ %994, %993 ]
  %1007 = phi i64 [ 0, %734 ], [ %1008, %993 ]
  %1008 = add nuw nsw i64 %1007, 1
  br i1 %1006, label %737, label %997
1009:
  %1010 = icmp eq i64 %728, 0
  %1011 = add nsw i64 %728, -1
  %1012 = select i1 %1010, i64 1022, i64 %1011
  %1013 = shl i64 %1012, 2
  %1014 = add i64 %1013, %355
  %1015 = inttoptr i64 %1014 to ptr
  %1016 = load i32, ptr %1015, align 4
  %1017 = icmp eq i32 %1016, %711
  br i1 %1017, label %1003, label %727
1018:
  %1019 = phi ptr [ %414, %682 ], [ %731, %997 ]
  store i32 512, ptr %357, align 4
  store i32 0, ptr %1019, align 4
  br label %1020
1020:
  %1021 = load i64, ptr %6, align 8
  %1022 = add i64 %7, 8
  %1023 = add i64 %1022, %1021
  call fastcc void @4(ptr %4, i64 %0, i64 %1023, i64 %309, i64 %2)
  br label %1024
1024:
  %1025 = add i64 %0, 40
  %1026 = inttoptr i64 %1025 to ptr
  %1027 = load i64, ptr %1026, align 8
  %1028 = icmp eq i64 %1027, 0
  br i1 %1028, label %1029, label %1044
1029:
  %1030 = add nsw i64 %0, 35914240
  %1031 = shl i64 %2, 32
  %1032 = or i64 %1031, %1
  %1033 = xor i64 %1032, -7046029254386353131
  %1034 = zext i64 %1033 to i128
  %1035 = mul nuw i128 %1034, 15485907386658061781
  %1036 = lshr i128 %1035, 64
  %1037 = xor i128 %1036, %1035
  %1038 = trunc i128 %1037 to i64
  %1039 = and i64 %1038, 32752
  %1040 = add nsw i64 %1030, %1039
  %1041 = inttoptr i64 %1040 to ptr
  store i64 %1032, ptr %1041, align 8
  %1042 = add i64 %1040, 8
  %1043 = inttoptr i64 %1042 to ptr
  store i64 1108101562438, ptr %1043, align 8
  br label %1044
1044:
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
define internal fastcc void @5(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = sub nsw i64 %9, %2
  %11 = ashr i64 %10, 2
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  store i64 0, ptr %6, align 8
  %15 = icmp slt i64 %11, 1
  br i1 %15, label %1438, label %16
16:
  %17 = add i64 %2, -4
  %18 = add i64 %1, 32
  %19 = inttoptr i64 %18 to ptr
  %20 = add nsw i64 %1, 35652096
  %21 = add i64 %2, -8
  br label %22
22:
  %23 = phi i64 [ 0, %16 ], [ %24, %1398 ]
  %24 = add nuw nsw i64 %23, 1
  %25 = shl i64 %23, 2
  %26 = add i64 %25, %2
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = urem i64 %23, 12
  %31 = sub nuw nsw i64 %23, %30
  %32 = icmp eq i64 %30, 0
  br i1 %32, label %1398, label %33
33:
  %34 = add i64 %17, %25
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  %38 = or i64 %37, %29
  %39 = and i64 %38, 3
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %353, label %41
41:
  %42 = icmp eq i32 %28, %36
  br i1 %42, label %1398, label %43
43:
  %44 = phi i64 [ %293, %289 ], [ %29, %41 ]
  %45 = phi i64 [ %292, %289 ], [ %37, %41 ]
  %46 = and i64 %44, 1
  %47 = and i64 %46, %45
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %55, label %49
49:
  %50 = shl nuw i64 %44, 32
  %51 = ashr i64 %50, 33
  %52 = shl nuw i64 %45, 32
  %53 = ashr i64 %52, 33
  %54 = sub nsw i64 %51, %53
  br label %703
55:
  %56 = icmp ne i64 %46, 0
  %57 = and i64 %44, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %44, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %44
  %64 = select i1 %59, i64 1, i64 %63
  %65 = and i64 %45, 1
  %66 = icmp ne i64 %65, 0
  %67 = and i64 %45, 255
  %68 = icmp eq i64 %67, 10
  %69 = or i1 %66, %68
  %70 = and i64 %45, 2
  %71 = icmp eq i64 %70, 0
  %72 = select i1 %71, i64 4, i64 255
  %73 = and i64 %72, %45
  %74 = select i1 %69, i64 1, i64 %73
  %75 = icmp ne i64 %64, %74
  %76 = icmp eq i64 %64, 1
  %77 = or i1 %76, %75
  br i1 %77, label %78, label %126
78:
  %79 = icmp eq i64 %64, %74
  %80 = icmp eq i64 %64, 14
  %81 = or i1 %80, %79
  %82 = icmp eq i64 %74, 14
  %83 = or i1 %82, %81
  br i1 %83, label %87, label %84
84:
  %85 = load i64, ptr %13, align 8
  %86 = or i64 %85, 1
  store i64 %86, ptr %13, align 8
  br label %87
87:
  br i1 %76, label %93, label %88
88:
  %89 = icmp samesign ult i64 %64, 7
  br i1 %89, label %90, label %93
90:
  %91 = getelementptr inbounds nuw i64, ptr @1, i64 %64
  %92 = load i64, ptr %91, align 8
  br label %93
93:
  %94 = phi i64 [ %92, %90 ], [ 2, %87 ], [ 0, %88 ]
  %95 = icmp eq i64 %74, 1
  br i1 %95, label %299, label %294
96:
  br i1 %76, label %102, label %97
97:
  %98 = icmp samesign ult i64 %64, 7
  br i1 %98, label %99, label %102
99:
  %100 = getelementptr inbounds nuw i64, ptr @1, i64 %64
  %101 = load i64, ptr %100, align 8
  br label %102
102:
  %103 = phi i64 [ %101, %99 ], [ 2, %96 ], [ 0, %97 ]
  br i1 %95, label %307, label %302
104:
  br i1 %76, label %123, label %126
105:
  %106 = shl nuw i64 %44, 32
  %107 = ashr i64 %106, 33
  br label %124
108:
  %109 = load i64, ptr %19, align 8
  %110 = add i64 %109, 200
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = lshr i64 %44, 8
  %114 = xor i64 %113, -1
  %115 = shl nsw i64 %114, 3
  %116 = add i64 %112, %115
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, 40
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = sext i32 %121 to i64
  br label %124
123:
  br i1 %56, label %105, label %108
124:
  %125 = phi i64 [ %107, %105 ], [ %122, %108 ]
  br i1 %66, label %310, label %313
126:
  br i1 %61, label %129, label %127
127:
  %128 = sub nsw i64 %44, %45
  br label %703
129:
  %130 = icmp eq i64 %64, 4
  %131 = load i64, ptr %19, align 8
  %132 = shl nuw nsw i64 %44, 1
  br i1 %130, label %135, label %133
133:
  %134 = shl nuw nsw i64 %45, 1
  br label %249
135:
  %136 = add i64 %131, 4
  %137 = add i64 %136, %132
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = shl nuw nsw i64 %45, 1
  %141 = add i64 %136, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i32, ptr %142, align 4
  %144 = icmp eq i32 %139, %143
  br i1 %144, label %249, label %145
145:
  %146 = add nsw i64 %131, %132
  %147 = add i64 %146, 4
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = zext i32 %149 to i64
  %151 = shl nuw nsw i64 %150, 1
  %152 = add nsw i64 %151, %131
  %153 = add i64 %152, 4
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = add nsw i64 %131, %140
  %157 = add i64 %156, 4
  %158 = inttoptr i64 %157 to ptr
  %159 = load i32, ptr %158, align 4
  %160 = zext i32 %159 to i64
  %161 = shl nuw nsw i64 %160, 1
  %162 = add nsw i64 %161, %131
  %163 = add i64 %162, 4
  %164 = inttoptr i64 %163 to ptr
  %165 = load i32, ptr %164, align 4
  %166 = icmp eq i32 %165, 6
  %167 = icmp eq i32 %155, 6
  %168 = and i1 %167, %166
  br i1 %168, label %249, label %169
169:
  %170 = inttoptr i64 %162 to ptr
  %171 = load i32, ptr %170, align 4
  %172 = icmp ult i32 %171, 2
  br i1 %172, label %207, label %173
173:
  %174 = and i64 %44, 5
  %175 = icmp eq i64 %174, 4
  br i1 %175, label %176, label %190
176:
  %177 = inttoptr i64 %146 to ptr
  %178 = load i32, ptr %177, align 4
  %179 = and i32 %178, 1
  %180 = icmp eq i32 %179, 0
  br i1 %180, label %190, label %181
181:
  %182 = xor i32 %178, %171
  %183 = icmp ult i32 %182, 2
  br i1 %183, label %184, label %207
184:
  %185 = add nsw i64 %162, 8
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = and i32 %187, 1
  %189 = icmp eq i32 %188, 0
  br i1 %189, label %245, label %207
190:
  %191 = add nsw i64 %152, 8
  %192 = inttoptr i64 %191 to ptr
  %193 = load i32, ptr %192, align 4
  %194 = zext i32 %193 to i64
  %195 = and i32 %193, 1
  %196 = icmp ne i32 %195, 0
  %197 = and i64 %194, 255
  %198 = icmp eq i64 %197, 10
  %199 = or i1 %196, %198
  br i1 %199, label %207, label %200
200:
  %201 = and i32 %193, 2
  %202 = icmp eq i32 %201, 0
  %203 = select i1 %202, i64 4, i64 254
  %204 = and i64 %203, %194
  %205 = icmp ne i64 %204, 6
  %206 = or i1 %166, %205
  br i1 %206, label %207, label %245
207:
  %208 = inttoptr i64 %152 to ptr
  %209 = load i32, ptr %208, align 4
  %210 = icmp ult i32 %209, 2
  br i1 %210, label %249, label %211
211:
  %212 = and i64 %45, 7
  %213 = icmp eq i64 %212, 4
  br i1 %213, label %214, label %228
214:
  %215 = inttoptr i64 %156 to ptr
  %216 = load i32, ptr %215, align 4
  %217 = and i32 %216, 1
  %218 = icmp eq i32 %217, 0
  br i1 %218, label %228, label %219
219:
  %220 = xor i32 %216, %209
  %221 = icmp ult i32 %220, 2
  br i1 %221, label %222, label %249
222:
  %223 = add nsw i64 %152, 8
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = and i32 %225, 1
  %227 = icmp eq i32 %226, 0
  br i1 %227, label %245, label %249
228:
  %229 = add nsw i64 %162, 8
  %230 = inttoptr i64 %229 to ptr
  %231 = load i32, ptr %230, align 4
  %232 = zext i32 %231 to i64
  %233 = and i32 %231, 1
  %234 = icmp ne i32 %233, 0
  %235 = and i64 %232, 255
  %236 = icmp eq i64 %235, 10
  %237 = or i1 %234, %236
  br i1 %237, label %249, label %238
238:
  %239 = and i32 %231, 2
  %240 = icmp eq i32 %239, 0
  %241 = select i1 %240, i64 4, i64 254
  %242 = and i64 %241, %232
  %243 = icmp ne i64 %242, 6
  %244 = or i1 %167, %243
  br i1 %244, label %249, label %245
245:
  %246 = load i64, ptr %13, align 8
  %247 = or i64 %246, 1
  store i64 %247, ptr %13, align 8
  %248 = load i64, ptr %19, align 8
  br label %249
249:
  %250 = phi i64 [ %134, %133 ], [ %140, %228 ], [ %140, %238 ], [ %140, %207 ], [ %140, %219 ], [ %140, %145 ], [ %140, %222 ], [ %140, %245 ], [ %140, %135 ]
  %251 = phi i64 [ %131, %133 ], [ %131, %228 ], [ %131, %238 ], [ %131, %207 ], [ %131, %219 ], [ %131, %145 ], [ %131, %222 ], [ %248, %245 ], [ %131, %135 ]
  %252 = phi i1 [ false, %133 ], [ true, %228 ], [ true, %238 ], [ true, %207 ], [ true, %219 ], [ true, %145 ], [ true, %222 ], [ true, %245 ], [ false, %135 ]
  %253 = add nsw i64 %251, %132
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = lshr i32 %255, 1
  %257 = zext nneg i32 %256 to i64
  %258 = add nsw i64 %251, %250
  %259 = inttoptr i64 %258 to ptr
  %260 = load i32, ptr %259, align 4
  %261 = lshr i32 %260, 1
  %262 = icmp eq i32 %256, %261
  br i1 %262, label %266, label %263
263:
  %264 = zext nneg i32 %261 to i64
  %265 = sub nsw i64 %257, %264
  br label %703
266:
  br i1 %252, label %267, label %275
267:
  %268 = add i64 %253, 4
  %269 = inttoptr i64 %268 to ptr
  %270 = load i32, ptr %269, align 4
  %271 = add i64 %258, 4
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = icmp eq i32 %270, %273
  br i1 %274, label %1398, label %289
275:
  %276 = add nsw i64 %253, 8
  %277 = add nsw i64 %258, 8
  br label %331
278:
  %279 = sub nsw i64 %44, %45
  br label %703
280:
  %281 = shl i64 %351, 2
  %282 = add i64 %281, %276
  %283 = inttoptr i64 %282 to ptr
  %284 = load i32, ptr %283, align 4
  %285 = add i64 %281, %277
  %286 = inttoptr i64 %285 to ptr
  %287 = load i32, ptr %286, align 4
  %288 = icmp eq i32 %284, %287
  br i1 %288, label %1398, label %289
289:
  %290 = phi i32 [ %284, %280 ], [ %270, %267 ]
  %291 = phi i32 [ %287, %280 ], [ %273, %267 ]
  %292 = zext i32 %291 to i64
  %293 = zext i32 %290 to i64
  br label %43
294:
  %295 = icmp samesign ult i64 %74, 7
  br i1 %295, label %296, label %299
296:
  %297 = getelementptr inbounds nuw i64, ptr @1, i64 %74
  %298 = load i64, ptr %297, align 8
  br label %299
299:
  %300 = phi i64 [ %298, %296 ], [ 2, %93 ], [ 0, %294 ]
  %301 = icmp eq i64 %94, %300
  br i1 %301, label %104, label %96
302:
  %303 = icmp samesign ult i64 %74, 7
  br i1 %303, label %304, label %307
304:
  %305 = getelementptr inbounds nuw i64, ptr @0, i64 %74
  %306 = load i64, ptr %305, align 8
  br label %307
307:
  %308 = phi i64 [ %306, %304 ], [ -2, %102 ], [ 0, %302 ]
  %309 = add nsw i64 %308, %103
  br label %703
310:
  %311 = shl nuw i64 %45, 32
  %312 = ashr i64 %311, 33
  br label %328
313:
  %314 = load i64, ptr %19, align 8
  %315 = add i64 %314, 200
  %316 = inttoptr i64 %315 to ptr
  %317 = load i64, ptr %316, align 8
  %318 = lshr i64 %45, 8
  %319 = xor i64 %318, -1
  %320 = shl nsw i64 %319, 3
  %321 = add i64 %317, %320
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add nsw i64 %323, 40
  %325 = inttoptr i64 %324 to ptr
  %326 = load i32, ptr %325, align 4
  %327 = sext i32 %326 to i64
  br label %328
328:
  %329 = phi i64 [ %312, %310 ], [ %327, %313 ]
  %330 = sub nsw i64 %125, %329
  br label %703
331:
  %332 = phi i64 [ 0, %275 ], [ %348, %347 ]
  %333 = shl nsw i64 %332, 2
  %334 = add nsw i64 %333, %276
  %335 = add nsw i64 %333, %277
  %336 = inttoptr i64 %334 to ptr
  %337 = load <8 x i32>, ptr %336, align 4
  %338 = inttoptr i64 %335 to ptr
  %339 = load <8 x i32>, ptr %338, align 4
  %340 = icmp ne <8 x i32> %337, %339
  %341 = bitcast <8 x i1> %340 to i8
  %342 = icmp eq i8 %341, 0
  br i1 %342, label %347, label %343
343:
  %344 = tail call i8 @llvm.cttz.i8(i8 %341, i1 true)
  %345 = zext nneg i8 %344 to i64
  %346 = or disjoint i64 %332, %345
  br label %350
347:
  %348 = add nuw nsw i64 %332, 8
  %349 = icmp samesign ult i64 %348, %257
  br i1 %349, label %331, label %350
350:
  %351 = phi i64 [ %346, %343 ], [ %348, %347 ]
  %352 = icmp slt i64 %351, %257
  br i1 %352, label %280, label %278
353:
  %354 = shl nuw i64 %37, 32
  %355 = or disjoint i64 %354, %29
  %356 = xor i64 %355, -7046029254386353131
  %357 = zext i64 %356 to i128
  %358 = mul nuw i128 %357, 15485907386658061761
  %359 = lshr i128 %358, 64
  %360 = xor i128 %359, %358
  %361 = trunc i128 %360 to i64
  %362 = and i64 %361, 262128
  %363 = add nsw i64 %362, %20
  %364 = add i64 %363, 8
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = inttoptr i64 %363 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = and i64 %366, 4294967295
  %370 = icmp ne i64 %368, %355
  %371 = icmp ne i64 %369, 82
  %372 = or i1 %370, %371
  %373 = lshr i64 %366, 32
  %374 = icmp eq i64 %373, 0
  %375 = or i1 %374, %372
  br i1 %375, label %376, label %700
376:
  %377 = icmp eq i32 %28, %36
  br i1 %377, label %693, label %378
378:
  %379 = phi i64 [ %628, %624 ], [ %29, %376 ]
  %380 = phi i64 [ %627, %624 ], [ %37, %376 ]
  %381 = and i64 %379, 1
  %382 = and i64 %381, %380
  %383 = icmp eq i64 %382, 0
  br i1 %383, label %390, label %384
384:
  %385 = shl nuw i64 %379, 32
  %386 = ashr i64 %385, 33
  %387 = shl nuw i64 %380, 32
  %388 = ashr i64 %387, 33
  %389 = sub nsw i64 %386, %388
  br label %688
390:
  %391 = icmp ne i64 %381, 0
  %392 = and i64 %379, 255
  %393 = icmp eq i64 %392, 10
  %394 = or i1 %391, %393
  %395 = and i64 %379, 2
  %396 = icmp eq i64 %395, 0
  %397 = select i1 %396, i64 4, i64 255
  %398 = and i64 %397, %379
  %399 = select i1 %394, i64 1, i64 %398
  %400 = and i64 %380, 1
  %401 = icmp ne i64 %400, 0
  %402 = and i64 %380, 255
  %403 = icmp eq i64 %402, 10
  %404 = or i1 %401, %403
  %405 = and i64 %380, 2
  %406 = icmp eq i64 %405, 0
  %407 = select i1 %406, i64 4, i64 255
  %408 = and i64 %407, %380
  %409 = select i1 %404, i64 1, i64 %408
  %410 = icmp ne i64 %399, %409
  %411 = icmp eq i64 %399, 1
  %412 = or i1 %411, %410
  br i1 %412, label %413, label %461
413:
  %414 = icmp eq i64 %399, %409
  %415 = icmp eq i64 %399, 14
  %416 = or i1 %415, %414
  %417 = icmp eq i64 %409, 14
  %418 = or i1 %417, %416
  br i1 %418, label %422, label %419
419:
  %420 = load i64, ptr %13, align 8
  %421 = or i64 %420, 1
  store i64 %421, ptr %13, align 8
  br label %422
422:
  br i1 %411, label %428, label %423
423:
  %424 = icmp samesign ult i64 %399, 7
  br i1 %424, label %425, label %428
425:
  %426 = getelementptr inbounds nuw i64, ptr @1, i64 %399
  %427 = load i64, ptr %426, align 8
  br label %428
428:
  %429 = phi i64 [ %427, %425 ], [ 2, %422 ], [ 0, %423 ]
  %430 = icmp eq i64 %409, 1
  br i1 %430, label %634, label %629
431:
  br i1 %411, label %437, label %432
432:
  %433 = icmp samesign ult i64 %399, 7
  br i1 %433, label %434, label %437
434:
  %435 = getelementptr inbounds nuw i64, ptr @1, i64 %399
  %436 = load i64, ptr %435, align 8
  br label %437
437:
  %438 = phi i64 [ %436, %434 ], [ 2, %431 ], [ 0, %432 ]
  br i1 %430, label %642, label %637
439:
  br i1 %411, label %458, label %461
440:
  %441 = shl nuw i64 %379, 32
  %442 = ashr i64 %441, 33
  br label %459
443:
  %444 = load i64, ptr %19, align 8
  %445 = add i64 %444, 200
  %446 = inttoptr i64 %445 to ptr
  %447 = load i64, ptr %446, align 8
  %448 = lshr i64 %379, 8
  %449 = xor i64 %448, -1
  %450 = shl nsw i64 %449, 3
  %451 = add i64 %447, %450
  %452 = inttoptr i64 %451 to ptr
  %453 = load i64, ptr %452, align 8
  %454 = add nsw i64 %453, 40
  %455 = inttoptr i64 %454 to ptr
  %456 = load i32, ptr %455, align 4
  %457 = sext i32 %456 to i64
  br label %459
458:
  br i1 %391, label %440, label %443
459:
  %460 = phi i64 [ %442, %440 ], [ %457, %443 ]
  br i1 %401, label %645, label %648
461:
  br i1 %396, label %464, label %462
462:
  %463 = sub nsw i64 %379, %380
  br label %688
464:
  %465 = icmp eq i64 %399, 4
  %466 = load i64, ptr %19, align 8
  %467 = shl nuw nsw i64 %379, 1
  br i1 %465, label %470, label %468
468:
  %469 = shl nuw nsw i64 %380, 1
  br label %584
470:
  %471 = add i64 %466, 4
  %472 = add i64 %471, %467
  %473 = inttoptr i64 %472 to ptr
  %474 = load i32, ptr %473, align 4
  %475 = shl nuw nsw i64 %380, 1
  %476 = add i64 %471, %475
  %477 = inttoptr i64 %476 to ptr
  %478 = load i32, ptr %477, align 4
  %479 = icmp eq i32 %474, %478
  br i1 %479, label %584, label %480
480:
  %481 = add nsw i64 %466, %467
  %482 = add i64 %481, 4
  %483 = inttoptr i64 %482 to ptr
  %484 = load i32, ptr %483, align 4
  %485 = zext i32 %484 to i64
  %486 = shl nuw nsw i64 %485, 1
  %487 = add nsw i64 %486, %466
  %488 = add i64 %487, 4
  %489 = inttoptr i64 %488 to ptr
  %490 = load i32, ptr %489, align 4
  %491 = add nsw i64 %466, %475
  %492 = add i64 %491, 4
  %493 = inttoptr i64 %492 to ptr
  %494 = load i32, ptr %493, align 4
  %495 = zext i32 %494 to i64
  %496 = shl nuw nsw i64 %495, 1
  %497 = add nsw i64 %496, %466
  %498 = add i64 %497, 4
  %499 = inttoptr i64 %498 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = icmp eq i32 %500, 6
  %502 = icmp eq i32 %490, 6
  %503 = and i1 %502, %501
  br i1 %503, label %584, label %504
504:
  %505 = inttoptr i64 %497 to ptr
  %506 = load i32, ptr %505, align 4
  %507 = icmp ult i32 %506, 2
  br i1 %507, label %542, label %508
508:
  %509 = and i64 %379, 5
  %510 = icmp eq i64 %509, 4
  br i1 %510, label %511, label %525
511:
  %512 = inttoptr i64 %481 to ptr
  %513 = load i32, ptr %512, align 4
  %514 = and i32 %513, 1
  %515 = icmp eq i32 %514, 0
  br i1 %515, label %525, label %516
516:
  %517 = xor i32 %513, %506
  %518 = icmp ult i32 %517, 2
  br i1 %518, label %519, label %542
519:
  %520 = add nsw i64 %497, 8
  %521 = inttoptr i64 %520 to ptr
  %522 = load i32, ptr %521, align 4
  %523 = and i32 %522, 1
  %524 = icmp eq i32 %523, 0
  br i1 %524, label %580, label %542
525:
  %526 = add nsw i64 %487, 8
  %527 = inttoptr i64 %526 to ptr
  %528 = load i32, ptr %527, align 4
  %529 = zext i32 %528 to i64
  %530 = and i32 %528, 1
  %531 = icmp ne i32 %530, 0
  %532 = and i64 %529, 255
  %533 = icmp eq i64 %532, 10
  %534 = or i1 %531, %533
  br i1 %534, label %542, label %535
535:
  %536 = and i32 %528, 2
  %537 = icmp eq i32 %536, 0
  %538 = select i1 %537, i64 4, i64 254
  %539 = and i64 %538, %529
  %540 = icmp ne i64 %539, 6
  %541 = or i1 %501, %540
  br i1 %541, label %542, label %580
542:
  %543 = inttoptr i64 %487 to ptr
  %544 = load i32, ptr %543, align 4
  %545 = icmp ult i32 %544, 2
  br i1 %545, label %584, label %546
546:
  %547 = and i64 %380, 7
  %548 = icmp eq i64 %547, 4
  br i1 %548, label %549, label %563
549:
  %550 = inttoptr i64 %491 to ptr
  %551 = load i32, ptr %550, align 4
  %552 = and i32 %551, 1
  %553 = icmp eq i32 %552, 0
  br i1 %553, label %563, label %554
554:
  %555 = xor i32 %551, %544
  %556 = icmp ult i32 %555, 2
  br i1 %556, label %557, label %584
557:
  %558 = add nsw i64 %487, 8
  %559 = inttoptr i64 %558 to ptr
  %560 = load i32, ptr %559, align 4
  %561 = and i32 %560, 1
  %562 = icmp eq i32 %561, 0
  br i1 %562, label %580, label %584
563:
  %564 = add nsw i64 %497, 8
  %565 = inttoptr i64 %564 to ptr
  %566 = load i32, ptr %565, align 4
  %567 = zext i32 %566 to i64
  %568 = and i32 %566, 1
  %569 = icmp ne i32 %568, 0
  %570 = and i64 %567, 255
  %571 = icmp eq i64 %570, 10
  %572 = or i1 %569, %571
  br i1 %572, label %584, label %573
573:
  %574 = and i32 %566, 2
  %575 = icmp eq i32 %574, 0
  %576 = select i1 %575, i64 4, i64 254
  %577 = and i64 %576, %567
  %578 = icmp ne i64 %577, 6
  %579 = or i1 %502, %578
  br i1 %579, label %584, label %580
580:
  %581 = load i64, ptr %13, align 8
  %582 = or i64 %581, 1
  store i64 %582, ptr %13, align 8
  %583 = load i64, ptr %19, align 8
  br label %584
584:
  %585 = phi i64 [ %469, %468 ], [ %475, %563 ], [ %475, %573 ], [ %475, %542 ], [ %475, %554 ], [ %475, %480 ], [ %475, %557 ], [ %475, %580 ], [ %475, %470 ]
  %586 = phi i64 [ %466, %468 ], [ %466, %563 ], [ %466, %573 ], [ %466, %542 ], [ %466, %554 ], [ %466, %480 ], [ %466, %557 ], [ %583, %580 ], [ %466, %470 ]
  %587 = phi i1 [ false, %468 ], [ true, %563 ], [ true, %573 ], [ true, %542 ], [ true, %554 ], [ true, %480 ], [ true, %557 ], [ true, %580 ], [ false, %470 ]
  %588 = add nsw i64 %586, %467
  %589 = inttoptr i64 %588 to ptr
  %590 = load i32, ptr %589, align 4
  %591 = lshr i32 %590, 1
  %592 = zext nneg i32 %591 to i64
  %593 = add nsw i64 %586, %585
  %594 = inttoptr i64 %593 to ptr
  %595 = load i32, ptr %594, align 4
  %596 = lshr i32 %595, 1
  %597 = icmp eq i32 %591, %596
  br i1 %597, label %601, label %598
598:
  %599 = zext nneg i32 %596 to i64
  %600 = sub nsw i64 %592, %599
  br label %688
601:
  br i1 %587, label %602, label %610
602:
  %603 = add i64 %588, 4
  %604 = inttoptr i64 %603 to ptr
  %605 = load i32, ptr %604, align 4
  %606 = add i64 %593, 4
  %607 = inttoptr i64 %606 to ptr
  %608 = load i32, ptr %607, align 4
  %609 = icmp eq i32 %605, %608
  br i1 %609, label %693, label %624
610:
  %611 = add nsw i64 %588, 8
  %612 = add nsw i64 %593, 8
  br label %666
613:
  %614 = sub nsw i64 %379, %380
  br label %688
615:
  %616 = shl i64 %686, 2
  %617 = add i64 %616, %611
  %618 = inttoptr i64 %617 to ptr
  %619 = load i32, ptr %618, align 4
  %620 = add i64 %616, %612
  %621 = inttoptr i64 %620 to ptr
  %622 = load i32, ptr %621, align 4
  %623 = icmp eq i32 %619, %622
  br i1 %623, label %693, label %624
624:
  %625 = phi i32 [ %619, %615 ], [ %605, %602 ]
  %626 = phi i32 [ %622, %615 ], [ %608, %602 ]
  %627 = zext i32 %626 to i64
  %628 = zext i32 %625 to i64
  br label %378
629:
  %630 = icmp samesign ult i64 %409, 7
  br i1 %630, label %631, label %634
631:
  %632 = getelementptr inbounds nuw i64, ptr @1, i64 %409
  %633 = load i64, ptr %632, align 8
  br label %634
634:
  %635 = phi i64 [ %633, %631 ], [ 2, %428 ], [ 0, %629 ]
  %636 = icmp eq i64 %429, %635
  br i1 %636, label %439, label %431
637:
  %638 = icmp samesign ult i64 %409, 7
  br i1 %638, label %639, label %642
639:
  %640 = getelementptr inbounds nuw i64, ptr @0, i64 %409
  %641 = load i64, ptr %640, align 8
  br label %642
642:
  %643 = phi i64 [ %641, %639 ], [ -2, %437 ], [ 0, %637 ]
  %644 = add nsw i64 %643, %438
  br label %688
645:
  %646 = shl nuw i64 %380, 32
  %647 = ashr i64 %646, 33
  br label %663
648:
  %649 = load i64, ptr %19, align 8
  %650 = add i64 %649, 200
  %651 = inttoptr i64 %650 to ptr
  %652 = load i64, ptr %651, align 8
  %653 = lshr i64 %380, 8
  %654 = xor i64 %653, -1
  %655 = shl nsw i64 %654, 3
  %656 = add i64 %652, %655
  %657 = inttoptr i64 %656 to ptr
  %658 = load i64, ptr %657, align 8
  %659 = add nsw i64 %658, 40
  %660 = inttoptr i64 %659 to ptr
  %661 = load i32, ptr %660, align 4
  %662 = sext i32 %661 to i64
  br label %663
663:
  %664 = phi i64 [ %647, %645 ], [ %662, %648 ]
  %665 = sub nsw i64 %460, %664
  br label %688
666:
  %667 = phi i64 [ 0, %610 ], [ %683, %682 ]
  %668 = shl nsw i64 %667, 2
  %669 = add nsw i64 %668, %611
  %670 = add nsw i64 %668, %612
  %671 = inttoptr i64 %669 to ptr
  %672 = load <8 x i32>, ptr %671, align 4
  %673 = inttoptr i64 %670 to ptr
  %674 = load <8 x i32>, ptr %673, align 4
  %675 = icmp ne <8 x i32> %672, %674
  %676 = bitcast <8 x i1> %675 to i8
  %677 = icmp eq i8 %676, 0
  br i1 %677, label %682, label %678
678:
  %679 = tail call i8 @llvm.cttz.i8(i8 %676, i1 true)
  %680 = zext nneg i8 %679 to i64
  %681 = or disjoint i64 %667, %680
  br label %685
682:
  %683 = add nuw nsw i64 %667, 8
  %684 = icmp samesign ult i64 %683, %592
  br i1 %684, label %666, label %685
685:
  %686 = phi i64 [ %681, %678 ], [ %683, %682 ]
  %687 = icmp slt i64 %686, %592
  br i1 %687, label %615, label %613
688:
  %689 = phi i64 [ %389, %384 ], [ %644, %642 ], [ %665, %663 ], [ %463, %462 ], [ %600, %598 ], [ %614, %613 ]
  %690 = freeze i64 %689
  %691 = icmp slt i64 %690, 0
  %692 = select i1 %691, i64 258, i64 2
  br label %693
693:
  %694 = phi i64 [ 2, %376 ], [ %692, %688 ], [ 2, %615 ], [ 2, %602 ]
  %695 = load i64, ptr %13, align 8
  %696 = icmp eq i64 %695, 0
  br i1 %696, label %697, label %700
697:
  store i64 %355, ptr %367, align 8
  %698 = shl nuw nsw i64 %694, 32
  %699 = or disjoint i64 %698, 82
  store i64 %699, ptr %365, align 8
  br label %700
700:
  %701 = phi i64 [ %373, %353 ], [ %694, %697 ], [ %694, %693 ]
  %702 = icmp eq i64 %701, 258
  br i1 %702, label %706, label %1398
703:
  %704 = phi i64 [ %54, %49 ], [ %309, %307 ], [ %330, %328 ], [ %128, %127 ], [ %265, %263 ], [ %279, %278 ]
  %705 = icmp sgt i64 %704, -1
  br i1 %705, label %1398, label %706
706:
  %707 = add nsw i64 %23, -1
  %708 = shl i64 %707, 2
  %709 = add i64 %708, %2
  %710 = inttoptr i64 %709 to ptr
  %711 = load i32, ptr %710, align 4
  store i32 %711, ptr %27, align 4
  %712 = icmp sgt i64 %707, %31
  br i1 %712, label %713, label %1398
713:
  %714 = phi i64 [ %1394, %1388 ], [ %25, %706 ]
  %715 = phi i64 [ %1389, %1388 ], [ %707, %706 ]
  %716 = add i64 %21, %714
  %717 = inttoptr i64 %716 to ptr
  %718 = load i32, ptr %717, align 4
  %719 = zext i32 %718 to i64
  %720 = or i64 %719, %29
  %721 = and i64 %720, 3
  %722 = icmp eq i64 %721, 0
  br i1 %722, label %1035, label %723
723:
  %724 = icmp eq i32 %28, %718
  br i1 %724, label %1398, label %725
725:
  %726 = phi i64 [ %975, %971 ], [ %719, %723 ]
  %727 = phi i64 [ %974, %971 ], [ %29, %723 ]
  %728 = and i64 %726, 1
  %729 = and i64 %728, %727
  %730 = icmp eq i64 %729, 0
  br i1 %730, label %737, label %731
731:
  %732 = shl nuw i64 %727, 32
  %733 = ashr i64 %732, 33
  %734 = shl nuw i64 %726, 32
  %735 = ashr i64 %734, 33
  %736 = sub nsw i64 %733, %735
  br label %1385
737:
  %738 = and i64 %727, 1
  %739 = icmp ne i64 %738, 0
  %740 = and i64 %727, 255
  %741 = icmp eq i64 %740, 10
  %742 = or i1 %739, %741
  %743 = and i64 %727, 2
  %744 = icmp eq i64 %743, 0
  %745 = select i1 %744, i64 4, i64 255
  %746 = and i64 %745, %727
  %747 = select i1 %742, i64 1, i64 %746
  %748 = icmp ne i64 %728, 0
  %749 = and i64 %726, 255
  %750 = icmp eq i64 %749, 10
  %751 = or i1 %748, %750
  %752 = and i64 %726, 2
  %753 = icmp eq i64 %752, 0
  %754 = select i1 %753, i64 4, i64 255
  %755 = and i64 %754, %726
  %756 = select i1 %751, i64 1, i64 %755
  %757 = icmp ne i64 %747, %756
  %758 = icmp eq i64 %747, 1
  %759 = or i1 %757, %758
  br i1 %759, label %760, label %808
760:
  %761 = icmp eq i64 %747, %756
  %762 = icmp eq i64 %747, 14
  %763 = or i1 %761, %762
  %764 = icmp eq i64 %756, 14
  %765 = or i1 %764, %763
  br i1 %765, label %769, label %766
766:
  %767 = load i64, ptr %13, align 8
  %768 = or i64 %767, 1
  store i64 %768, ptr %13, align 8
  br label %769
769:
  br i1 %758, label %775, label %770
770:
  %771 = icmp samesign ult i64 %747, 7
  br i1 %771, label %772, label %775
772:
  %773 = getelementptr inbounds nuw i64, ptr @1, i64 %747
  %774 = load i64, ptr %773, align 8
  br label %775
775:
  %776 = phi i64 [ %774, %772 ], [ 2, %769 ], [ 0, %770 ]
  %777 = icmp eq i64 %756, 1
  br i1 %777, label %981, label %976
778:
  br i1 %758, label %784, label %779
779:
  %780 = icmp samesign ult i64 %747, 7
  br i1 %780, label %781, label %784
781:
  %782 = getelementptr inbounds nuw i64, ptr @1, i64 %747
  %783 = load i64, ptr %782, align 8
  br label %784
784:
  %785 = phi i64 [ %783, %781 ], [ 2, %778 ], [ 0, %779 ]
  br i1 %777, label %989, label %984
786:
  br i1 %758, label %805, label %808
787:
  %788 = shl nuw i64 %727, 32
  %789 = ashr i64 %788, 33
  br label %806
790:
  %791 = load i64, ptr %19, align 8
  %792 = add i64 %791, 200
  %793 = inttoptr i64 %792 to ptr
  %794 = load i64, ptr %793, align 8
  %795 = lshr i64 %727, 8
  %796 = xor i64 %795, -1
  %797 = shl nsw i64 %796, 3
  %798 = add i64 %794, %797
  %799 = inttoptr i64 %798 to ptr
  %800 = load i64, ptr %799, align 8
  %801 = add nsw i64 %800, 40
  %802 = inttoptr i64 %801 to ptr
  %803 = load i32, ptr %802, align 4
  %804 = sext i32 %803 to i64
  br label %806
805:
  br i1 %739, label %787, label %790
806:
  %807 = phi i64 [ %789, %787 ], [ %804, %790 ]
  br i1 %748, label %992, label %995
808:
  br i1 %744, label %811, label %809
809:
  %810 = sub nsw i64 %727, %726
  br label %1385
811:
  %812 = icmp eq i64 %747, 4
  %813 = load i64, ptr %19, align 8
  %814 = shl nuw nsw i64 %727, 1
  br i1 %812, label %817, label %815
815:
  %816 = shl nuw nsw i64 %726, 1
  br label %931
817:
  %818 = add i64 %813, 4
  %819 = add i64 %818, %814
  %820 = inttoptr i64 %819 to ptr
  %821 = load i32, ptr %820, align 4
  %822 = shl nuw nsw i64 %726, 1
  %823 = add i64 %818, %822
  %824 = inttoptr i64 %823 to ptr
  %825 = load i32, ptr %824, align 4
  %826 = icmp eq i32 %821, %825
  br i1 %826, label %931, label %827
827:
  %828 = add nsw i64 %813, %814
  %829 = add i64 %828, 4
  %830 = inttoptr i64 %829 to ptr
  %831 = load i32, ptr %830, align 4
  %832 = zext i32 %831 to i64
  %833 = shl nuw nsw i64 %832, 1
  %834 = add nsw i64 %833, %813
  %835 = add i64 %834, 4
  %836 = inttoptr i64 %835 to ptr
  %837 = load i32, ptr %836, align 4
  %838 = add nsw i64 %813, %822
  %839 = add i64 %838, 4
  %840 = inttoptr i64 %839 to ptr
  %841 = load i32, ptr %840, align 4
  %842 = zext i32 %841 to i64
  %843 = shl nuw nsw i64 %842, 1
  %844 = add nsw i64 %843, %813
  %845 = add i64 %844, 4
  %846 = inttoptr i64 %845 to ptr
  %847 = load i32, ptr %846, align 4
  %848 = icmp eq i32 %847, 6
  %849 = icmp eq i32 %837, 6
  %850 = and i1 %849, %848
  br i1 %850, label %931, label %851
851:
  %852 = inttoptr i64 %844 to ptr
  %853 = load i32, ptr %852, align 4
  %854 = icmp ult i32 %853, 2
  br i1 %854, label %889, label %855
855:
  %856 = and i64 %727, 5
  %857 = icmp eq i64 %856, 4
  br i1 %857, label %858, label %872
858:
  %859 = inttoptr i64 %828 to ptr
  %860 = load i32, ptr %859, align 4
  %861 = and i32 %860, 1
  %862 = icmp eq i32 %861, 0
  br i1 %862, label %872, label %863
863:
  %864 = xor i32 %860, %853
  %865 = icmp ult i32 %864, 2
  br i1 %865, label %866, label %889
866:
  %867 = add nsw i64 %844, 8
  %868 = inttoptr i64 %867 to ptr
  %869 = load i32, ptr %868, align 4
  %870 = and i32 %869, 1
  %871 = icmp eq i32 %870, 0
  br i1 %871, label %927, label %889
872:
  %873 = add nsw i64 %834, 8
  %874 = inttoptr i64 %873 to ptr
  %875 = load i32, ptr %874, align 4
  %876 = zext i32 %875 to i64
  %877 = and i32 %875, 1
  %878 = icmp ne i32 %877, 0
  %879 = and i64 %876, 255
  %880 = icmp eq i64 %879, 10
  %881 = or i1 %878, %880
  br i1 %881, label %889, label %882
882:
  %883 = and i32 %875, 2
  %884 = icmp eq i32 %883, 0
  %885 = select i1 %884, i64 4, i64 254
  %886 = and i64 %885, %876
  %887 = icmp ne i64 %886, 6
  %888 = or i1 %848, %887
  br i1 %888, label %889, label %927
889:
  %890 = inttoptr i64 %834 to ptr
  %891 = load i32, ptr %890, align 4
  %892 = icmp ult i32 %891, 2
  br i1 %892, label %931, label %893
893:
  %894 = and i64 %726, 7
  %895 = icmp eq i64 %894, 4
  br i1 %895, label %896, label %910
896:
  %897 = inttoptr i64 %838 to ptr
  %898 = load i32, ptr %897, align 4
  %899 = and i32 %898, 1
  %900 = icmp eq i32 %899, 0
  br i1 %900, label %910, label %901
901:
  %902 = xor i32 %898, %891
  %903 = icmp ult i32 %902, 2
  br i1 %903, label %904, label %931
904:
  %905 = add nsw i64 %834, 8
  %906 = inttoptr i64 %905 to ptr
  %907 = load i32, ptr %906, align 4
  %908 = and i32 %907, 1
  %909 = icmp eq i32 %908, 0
  br i1 %909, label %927, label %931
910:
  %911 = add nsw i64 %844, 8
  %912 = inttoptr i64 %911 to ptr
  %913 = load i32, ptr %912, align 4
  %914 = zext i32 %913 to i64
  %915 = and i32 %913, 1
  %916 = icmp ne i32 %915, 0
  %917 = and i64 %914, 255
  %918 = icmp eq i64 %917, 10
  %919 = or i1 %916, %918
  br i1 %919, label %931, label %920
920:
  %921 = and i32 %913, 2
  %922 = icmp eq i32 %921, 0
  %923 = select i1 %922, i64 4, i64 254
  %924 = and i64 %923, %914
  %925 = icmp ne i64 %924, 6
  %926 = or i1 %849, %925
  br i1 %926, label %931, label %927
927:
  %928 = load i64, ptr %13, align 8
  %929 = or i64 %928, 1
  store i64 %929, ptr %13, align 8
  %930 = load i64, ptr %19, align 8
  br label %931
931:
  %932 = phi i64 [ %816, %815 ], [ %822, %910 ], [ %822, %920 ], [ %822, %889 ], [ %822, %901 ], [ %822, %827 ], [ %822, %904 ], [ %822, %927 ], [ %822, %817 ]
  %933 = phi i64 [ %813, %815 ], [ %813, %910 ], [ %813, %920 ], [ %813, %889 ], [ %813, %901 ], [ %813, %827 ], [ %813, %904 ], [ %930, %927 ], [ %813, %817 ]
  %934 = phi i1 [ false, %815 ], [ true, %910 ], [ true, %920 ], [ true, %889 ], [ true, %901 ], [ true, %827 ], [ true, %904 ], [ true, %927 ], [ false, %817 ]
  %935 = add nsw i64 %933, %814
  %936 = inttoptr i64 %935 to ptr
  %937 = load i32, ptr %936, align 4
  %938 = lshr i32 %937, 1
  %939 = zext nneg i32 %938 to i64
  %940 = add nsw i64 %933, %932
  %941 = inttoptr i64 %940 to ptr
  %942 = load i32, ptr %941, align 4
  %943 = lshr i32 %942, 1
  %944 = icmp eq i32 %938, %943
  br i1 %944, label %948, label %945
945:
  %946 = zext nneg i32 %943 to i64
  %947 = sub nsw i64 %939, %946
  br label %1385
948:
  br i1 %934, label %949, label %957
949:
  %950 = add i64 %935, 4
  %951 = inttoptr i64 %950 to ptr
  %952 = load i32, ptr %951, align 4
  %953 = add i64 %940, 4
  %954 = inttoptr i64 %953 to ptr
  %955 = load i32, ptr %954, align 4
  %956 = icmp eq i32 %952, %955
  br i1 %956, label %1398, label %971
957:
  %958 = add nsw i64 %935, 8
  %959 = add nsw i64 %940, 8
  br label %1013
960:
  %961 = sub nsw i64 %727, %726
  br label %1385
962:
  %963 = shl i64 %1033, 2
  %964 = add i64 %963, %958
  %965 = inttoptr i64 %964 to ptr
  %966 = load i32, ptr %965, align 4
  %967 = add i64 %963, %959
  %968 = inttoptr i64 %967 to ptr
  %969 = load i32, ptr %968, align 4
  %970 = icmp eq i32 %966, %969
  br i1 %970, label %1398, label %971
971:
  %972 = phi i32 [ %969, %962 ], [ %955, %949 ]
  %973 = phi i32 [ %966, %962 ], [ %952, %949 ]
  %974 = zext i32 %973 to i64
  %975 = zext i32 %972 to i64
  br label %725
976:
  %977 = icmp samesign ult i64 %756, 7
  br i1 %977, label %978, label %981
978:
  %979 = getelementptr inbounds nuw i64, ptr @1, i64 %756
  %980 = load i64, ptr %979, align 8
  br label %981
981:
  %982 = phi i64 [ %980, %978 ], [ 2, %775 ], [ 0, %976 ]
  %983 = icmp eq i64 %776, %982
  br i1 %983, label %786, label %778
984:
  %985 = icmp samesign ult i64 %756, 7
  br i1 %985, label %986, label %989
986:
  %987 = getelementptr inbounds nuw i64, ptr @0, i64 %756
  %988 = load i64, ptr %987, align 8
  br label %989
989:
  %990 = phi i64 [ %988, %986 ], [ -2, %784 ], [ 0, %984 ]
  %991 = add nsw i64 %990, %785
  br label %1385
992:
  %993 = shl nuw i64 %726, 32
  %994 = ashr i64 %993, 33
  br label %1010
995:
  %996 = load i64, ptr %19, align 8
  %997 = add i64 %996, 200
  %998 = inttoptr i64 %997 to ptr
  %999 = load i64, ptr %998, align 8
  %1000 = lshr i64 %726, 8
  %1001 = xor i64 %1000, -1
  %1002 = shl nsw i64 %1001, 3
  %1003 = add i64 %999, %1002
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = add nsw i64 %1005, 40
  %1007 = inttoptr i64 %1006 to ptr
  %1008 = load i32, ptr %1007, align 4
  %1009 = sext i32 %1008 to i64
  br label %1010
1010:
  %1011 = phi i64 [ %994, %992 ], [ %1009, %995 ]
  %1012 = sub nsw i64 %807, %1011
  br label %1385
1013:
  %1014 = phi i64 [ 0, %957 ], [ %1030, %1029 ]
  %1015 = shl nsw i64 %1014, 2
  %1016 = add nsw i64 %1015, %958
  %1017 = add nsw i64 %1015, %959
  %1018 = inttoptr i64 %1016 to ptr
  %1019 = load <8 x i32>, ptr %1018, align 4
  %1020 = inttoptr i64 %1017 to ptr
  %1021 = load <8 x i32>, ptr %1020, align 4
  %1022 = icmp ne <8 x i32> %1019, %1021
  %1023 = bitcast <8 x i1> %1022 to i8
  %1024 = icmp eq i8 %1023, 0
  br i1 %1024, label %1029, label %1025
1025:
  %1026 = tail call i8 @llvm.cttz.i8(i8 %1023, i1 true)
  %1027 = zext nneg i8 %1026 to i64
  %1028 = or disjoint i64 %1014, %1027
  br label %1032
1029:
  %1030 = add nuw nsw i64 %1014, 8
  %1031 = icmp samesign ult i64 %1030, %939
  br i1 %1031, label %1013, label %1032
1032:
  %1033 = phi i64 [ %1028, %1025 ], [ %1030, %1029 ]
  %1034 = icmp slt i64 %1033, %939
  br i1 %1034, label %962, label %960
1035:
  %1036 = shl nuw i64 %719, 32
  %1037 = or disjoint i64 %1036, %29
  %1038 = xor i64 %1037, -7046029254386353131
  %1039 = zext i64 %1038 to i128
  %1040 = mul nuw i128 %1039, 15485907386658061761
  %1041 = lshr i128 %1040, 64
  %1042 = xor i128 %1041, %1040
  %1043 = trunc i128 %1042 to i64
  %1044 = and i64 %1043, 262128
  %1045 = add nsw i64 %1044, %20
  %1046 = add i64 %1045, 8
  %1047 = inttoptr i64 %1046 to ptr
  %1048 = load i64, ptr %1047, align 8
  %1049 = inttoptr i64 %1045 to ptr
  %1050 = load i64, ptr %1049, align 8
  %1051 = and i64 %1048, 4294967295
  %1052 = icmp ne i64 %1050, %1037
  %1053 = icmp ne i64 %1051, 82
  %1054 = or i1 %1052, %1053
  %1055 = lshr i64 %1048, 32
  %1056 = icmp eq i64 %1055, 0
  %1057 = or i1 %1056, %1054
  br i1 %1057, label %1058, label %1382
1058:
  %1059 = icmp eq i32 %28, %718
  br i1 %1059, label %1375, label %1060
1060:
  %1061 = phi i64 [ %1310, %1306 ], [ %719, %1058 ]
  %1062 = phi i64 [ %1309, %1306 ], [ %29, %1058 ]
  %1063 = and i64 %1061, 1
  %1064 = and i64 %1063, %1062
  %1065 = icmp eq i64 %1064, 0
  br i1 %1065, label %1072, label %1066
1066:
  %1067 = shl nuw i64 %1062, 32
  %1068 = ashr i64 %1067, 33
  %1069 = shl nuw i64 %1061, 32
  %1070 = ashr i64 %1069, 33
  %1071 = sub nsw i64 %1068, %1070
  br label %1370
1072:
  %1073 = and i64 %1062, 1
  %1074 = icmp ne i64 %1073, 0
  %1075 = and i64 %1062, 255
  %1076 = icmp eq i64 %1075, 10
  %1077 = or i1 %1074, %1076
  %1078 = and i64 %1062, 2
  %1079 = icmp eq i64 %1078, 0
  %1080 = select i1 %1079, i64 4, i64 255
  %1081 = and i64 %1080, %1062
  %1082 = select i1 %1077, i64 1, i64 %1081
  %1083 = icmp ne i64 %1063, 0
  %1084 = and i64 %1061, 255
  %1085 = icmp eq i64 %1084, 10
  %1086 = or i1 %1083, %1085
  %1087 = and i64 %1061, 2
  %1088 = icmp eq i64 %1087, 0
  %1089 = select i1 %1088, i64 4, i64 255
  %1090 = and i64 %1089, %1061
  %1091 = select i1 %1086, i64 1, i64 %1090
  %1092 = icmp ne i64 %1082, %1091
  %1093 = icmp eq i64 %1082, 1
  %1094 = or i1 %1092, %1093
  br i1 %1094, label %1095, label %1143
1095:
  %1096 = icmp eq i64 %1082, %1091
  %1097 = icmp eq i64 %1082, 14
  %1098 = or i1 %1096, %1097
  %1099 = icmp eq i64 %1091, 14
  %1100 = or i1 %1099, %1098
  br i1 %1100, label %1104, label %1101
1101:
  %1102 = load i64, ptr %13, align 8
  %1103 = or i64 %1102, 1
  store i64 %1103, ptr %13, align 8
  br label %1104
1104:
  br i1 %1093, label %1110, label %1105
1105:
  %1106 = icmp samesign ult i64 %1082, 7
  br i1 %1106, label %1107, label %1110
1107:
  %1108 = getelementptr inbounds nuw i64, ptr @1, i64 %1082
  %1109 = load i64, ptr %1108, align 8
  br label %1110
1110:
  %1111 = phi i64 [ %1109, %1107 ], [ 2, %1104 ], [ 0, %1105 ]
  %1112 = icmp eq i64 %1091, 1
  br i1 %1112, label %1316, label %1311
1113:
  br i1 %1093, label %1119, label %1114
1114:
  %1115 = icmp samesign ult i64 %1082, 7
  br i1 %1115, label %1116, label %1119
1116:
  %1117 = getelementptr inbounds nuw i64, ptr @1, i64 %1082
  %1118 = load i64, ptr %1117, align 8
  br label %1119
1119:
  %1120 = phi i64 [ %1118, %1116 ], [ 2, %1113 ], [ 0, %1114 ]
  br i1 %1112, label %1324, label %1319
1121:
  br i1 %1093, label %1140, label %1143
1122:
  %1123 = shl nuw i64 %1062, 32
  %1124 = ashr i64 %1123, 33
  br label %1141
1125:
  %1126 = load i64, ptr %19, align 8
  %1127 = add i64 %1126, 200
  %1128 = inttoptr i64 %1127 to ptr
  %1129 = load i64, ptr %1128, align 8
  %1130 = lshr i64 %1062, 8
  %1131 = xor i64 %1130, -1
  %1132 = shl nsw i64 %1131, 3
  %1133 = add i64 %1129, %1132
  %1134 = inttoptr i64 %1133 to ptr
  %1135 = load i64, ptr %1134, align 8
  %1136 = add nsw i64 %1135, 40
  %1137 = inttoptr i64 %1136 to ptr
  %1138 = load i32, ptr %1137, align 4
  %1139 = sext i32 %1138 to i64
  br label %1141
1140:
  br i1 %1074, label %1122, label %1125
1141:
  %1142 = phi i64 [ %1124, %1122 ], [ %1139, %1125 ]
  br i1 %1083, label %1327, label %1330
1143:
  br i1 %1079, label %1146, label %1144
1144:
  %1145 = sub nsw i64 %1062, %1061
  br label %1370
1146:
  %1147 = icmp eq i64 %1082, 4
  %1148 = load i64, ptr %19, align 8
  %1149 = shl nuw nsw i64 %1062, 1
  br i1 %1147, label %1152, label %1150
1150:
  %1151 = shl nuw nsw i64 %1061, 1
  br label %1266
1152:
  %1153 = add i64 %1148, 4
  %1154 = add i64 %1153, %1149
  %1155 = inttoptr i64 %1154 to ptr
  %1156 = load i32, ptr %1155, align 4
  %1157 = shl nuw nsw i64 %1061, 1
  %1158 = add i64 %1153, %1157
  %1159 = inttoptr i64 %1158 to ptr
  %1160 = load i32, ptr %1159, align 4
  %1161 = icmp eq i32 %1156, %1160
  br i1 %1161, label %1266, label %1162
1162:
  %1163 = add nsw i64 %1148, %1149
  %1164 = add i64 %1163, 4
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load i32, ptr %1165, align 4
  %1167 = zext i32 %1166 to i64
  %1168 = shl nuw nsw i64 %1167, 1
  %1169 = add nsw i64 %1168, %1148
  %1170 = add i64 %1169, 4
  %1171 = inttoptr i64 %1170 to ptr
  %1172 = load i32, ptr %1171, align 4
  %1173 = add nsw i64 %1148, %1157
  %1174 = add i64 %1173, 4
  %1175 = inttoptr i64 %1174 to ptr
  %1176 = load i32, ptr %1175, align 4
  %1177 = zext i32 %1176 to i64
  %1178 = shl nuw nsw i64 %1177, 1
  %1179 = add nsw i64 %1178, %1148
  %1180 = add i64 %1179, 4
  %1181 = inttoptr i64 %1180 to ptr
  %1182 = load i32, ptr %1181, align 4
  %1183 = icmp eq i32 %1182, 6
  %1184 = icmp eq i32 %1172, 6
  %1185 = and i1 %1184, %1183
  br i1 %1185, label %1266, label %1186
1186:
  %1187 = inttoptr i64 %1179 to ptr
  %1188 = load i32, ptr %1187, align 4
  %1189 = icmp ult i32 %1188, 2
  br i1 %1189, label %1224, label %1190
1190:
  %1191 = and i64 %1062, 5
  %1192 = icmp eq i64 %1191, 4
  br i1 %1192, label %1193, label %1207
1193:
  %1194 = inttoptr i64 %1163 to ptr
  %1195 = load i32, ptr %1194, align 4
  %1196 = and i32 %1195, 1
  %1197 = icmp eq i32 %1196, 0
  br i1 %1197, label %1207, label %1198
1198:
  %1199 = xor i32 %1195, %1188
  %1200 = icmp ult i32 %1199, 2
  br i1 %1200, label %1201, label %1224
1201:
  %1202 = add nsw i64 %1179, 8
  %1203 = inttoptr i64 %1202 to ptr
  %1204 = load i32, ptr %1203, align 4
  %1205 = and i32 %1204, 1
  %1206 = icmp eq i32 %1205, 0
  br i1 %1206, label %1262, label %1224
1207:
  %1208 = add nsw i64 %1169, 8
  %1209 = inttoptr i64 %1208 to ptr
  %1210 = load i32, ptr %1209, align 4
  %1211 = zext i32 %1210 to i64
  %1212 = and i32 %1210, 1
  %1213 = icmp ne i32 %1212, 0
  %1214 = and i64 %1211, 255
  %1215 = icmp eq i64 %1214, 10
  %1216 = or i1 %1213, %1215
  br i1 %1216, label %1224, label %1217
1217:
  %1218 = and i32 %1210, 2
  %1219 = icmp eq i32 %1218, 0
  %1220 = select i1 %1219, i64 4, i64 254
  %1221 = and i64 %1220, %1211
  %1222 = icmp ne i64 %1221, 6
  %1223 = or i1 %1183, %1222
  br i1 %1223, label %1224, label %1262
1224:
  %1225 = inttoptr i64 %1169 to ptr
  %1226 = load i32, ptr %1225, align 4
  %1227 = icmp ult i32 %1226, 2
  br i1 %1227, label %1266, label %1228
1228:
  %1229 = and i64 %1061, 7
  %1230 = icmp eq i64 %1229, 4
  br i1 %1230, label %1231, label %1245
1231:
  %1232 = inttoptr i64 %1173 to ptr
  %1233 = load i32, ptr %1232, align 4
  %1234 = and i32 %1233, 1
  %1235 = icmp eq i32 %1234, 0
  br i1 %1235, label %1245, label %1236
1236:
  %1237 = xor i32 %1233, %1226
  %1238 = icmp ult i32 %1237, 2
  br i1 %1238, label %1239, label %1266
1239:
  %1240 = add nsw i64 %1169, 8
  %1241 = inttoptr i64 %1240 to ptr
  %1242 = load i32, ptr %1241, align 4
  %1243 = and i32 %1242, 1
  %1244 = icmp eq i32 %1243, 0
  br i1 %1244, label %1262, label %1266
1245:
  %1246 = add nsw i64 %1179, 8
  %1247 = inttoptr i64 %1246 to ptr
  %1248 = load i32, ptr %1247, align 4
  %1249 = zext i32 %1248 to i64
  %1250 = and i32 %1248, 1
  %1251 = icmp ne i32 %1250, 0
  %1252 = and i64 %1249, 255
  %1253 = icmp eq i64 %1252, 10
  %1254 = or i1 %1251, %1253
  br i1 %1254, label %1266, label %1255
1255:
  %1256 = and i32 %1248, 2
  %1257 = icmp eq i32 %1256, 0
  %1258 = select i1 %1257, i64 4, i64 254
  %1259 = and i64 %1258, %1249
  %1260 = icmp ne i64 %1259, 6
  %1261 = or i1 %1184, %1260
  br i1 %1261, label %1266, label %1262
1262:
  %1263 = load i64, ptr %13, align 8
  %1264 = or i64 %1263, 1
  store i64 %1264, ptr %13, align 8
  %1265 = load i64, ptr %19, align 8
  br label %1266
1266:
  %1267 = phi i64 [ %1151, %1150 ], [ %1157, %1245 ], [ %1157, %1255 ], [ %1157, %1224 ], [ %1157, %1236 ], [ %1157, %1162 ], [ %1157, %1239 ], [ %1157, %1262 ], [ %1157, %1152 ]
  %1268 = phi i64 [ %1148, %1150 ], [ %1148, %1245 ], [ %1148, %1255 ], [ %1148, %1224 ], [ %1148, %1236 ], [ %1148, %1162 ], [ %1148, %1239 ], [ %1265, %1262 ], [ %1148, %1152 ]
  %1269 = phi i1 [ false, %1150 ], [ true, %1245 ], [ true, %1255 ], [ true, %1224 ], [ true, %1236 ], [ true, %1162 ], [ true, %1239 ], [ true, %1262 ], [ false, %1152 ]
  %1270 = add nsw i64 %1268, %1149
  %1271 = inttoptr i64 %1270 to ptr
  %1272 = load i32, ptr %1271, align 4
  %1273 = lshr i32 %1272, 1
  %1274 = zext nneg i32 %1273 to i64
  %1275 = add nsw i64 %1268, %1267
  %1276 = inttoptr i64 %1275 to ptr
  %1277 = load i32, ptr %1276, align 4
  %1278 = lshr i32 %1277, 1
  %1279 = icmp eq i32 %1273, %1278
  br i1 %1279, label %1283, label %1280
1280:
  %1281 = zext nneg i32 %1278 to i64
  %1282 = sub nsw i64 %1274, %1281
  br label %1370
1283:
  br i1 %1269, label %1284, label %1292
1284:
  %1285 = add i64 %1270, 4
  %1286 = inttoptr i64 %1285 to ptr
  %1287 = load i32, ptr %1286, align 4
  %1288 = add i64 %1275, 4
  %1289 = inttoptr i64 %1288 to ptr
  %1290 = load i32, ptr %1289, align 4
  %1291 = icmp eq i32 %1287, %1290
  br i1 %1291, label %1375, label %1306
1292:
  %1293 = add nsw i64 %1270, 8
  %1294 = add nsw i64 %1275, 8
  br label %1348
1295:
  %1296 = sub nsw i64 %1062, %1061
  br label %1370
1297:
  %1298 = shl i64 %1368, 2
  %1299 = add i64 %1298, %1293
  %1300 = inttoptr i64 %1299 to ptr
  %1301 = load i32, ptr %1300, align 4
  %1302 = add i64 %1298, %1294
  %1303 = inttoptr i64 %1302 to ptr
  %1304 = load i32, ptr %1303, align 4
  %1305 = icmp eq i32 %1301, %1304
  br i1 %1305, label %1375, label %1306
1306:
  %1307 = phi i32 [ %1304, %1297 ], [ %1290, %1284 ]
  %1308 = phi i32 [ %1301, %1297 ], [ %1287, %1284 ]
  %1309 = zext i32 %1308 to i64
  %1310 = zext i32 %1307 to i64
  br label %1060
1311:
  %1312 = icmp samesign ult i64 %1091, 7
  br i1 %1312, label %1313, label %1316
1313:
  %1314 = getelementptr inbounds nuw i64, ptr @1, i64 %1091
  %1315 = load i64, ptr %1314, align 8
  br label %1316
1316:
  %1317 = phi i64 [ %1315, %1313 ], [ 2, %1110 ], [ 0, %1311 ]
  %1318 = icmp eq i64 %1111, %1317
  br i1 %1318, label %1121, label %1113
1319:
  %1320 = icmp samesign ult i64 %1091, 7
  br i1 %1320, label %1321, label %1324
1321:
  %1322 = getelementptr inbounds nuw i64, ptr @0, i64 %1091
  %1323 = load i64, ptr %1322, align 8
  br label %1324
1324:
  %1325 = phi i64 [ %1323, %1321 ], [ -2, %1119 ], [ 0, %1319 ]
  %1326 = add nsw i64 %1325, %1120
  br label %1370
1327:
  %1328 = shl nuw i64 %1061, 32
  %1329 = ashr i64 %1328, 33
  br label %1345
1330:
  %1331 = load i64, ptr %19, align 8
  %1332 = add i64 %1331, 200
  %1333 = inttoptr i64 %1332 to ptr
  %1334 = load i64, ptr %1333, align 8
  %1335 = lshr i64 %1061, 8
  %1336 = xor i64 %1335, -1
  %1337 = shl nsw i64 %1336, 3
  %1338 = add i64 %1334, %1337
  %1339 = inttoptr i64 %1338 to ptr
  %1340 = load i64, ptr %1339, align 8
  %1341 = add nsw i64 %1340, 40
  %1342 = inttoptr i64 %1341 to ptr
  %1343 = load i32, ptr %1342, align 4
  %1344 = sext i32 %1343 to i64
  br label %1345
1345:
  %1346 = phi i64 [ %1329, %1327 ], [ %1344, %1330 ]
  %1347 = sub nsw i64 %1142, %1346
  br label %1370
1348:
  %1349 = phi i64 [ 0, %1292 ], [ %1365, %1364 ]
  %1350 = shl nsw i64 %1349, 2
  %1351 = add nsw i64 %1350, %1293
  %1352 = add nsw i64 %1350, %1294
  %1353 = inttoptr i64 %1351 to ptr
  %1354 = load <8 x i32>, ptr %1353, align 4
  %1355 = inttoptr i64 %1352 to ptr
  %1356 = load <8 x i32>, ptr %1355, align 4
  %1357 = icmp ne <8 x i32> %1354, %1356
  %1358 = bitcast <8 x i1> %1357 to i8
  %1359 = icmp eq i8 %1358, 0
  br i1 %1359, label %1364, label %1360
1360:
  %1361 = tail call i8 @llvm.cttz.i8(i8 %1358, i1 true)
  %1362 = zext nneg i8 %1361 to i64
  %1363 = or disjoint i64 %1349, %1362
  br label %1367
1364:
  %1365 = add nuw nsw i64 %1349, 8
  %1366 = icmp samesign ult i64 %1365, %1274
  br i1 %1366, label %1348, label %1367
1367:
  %1368 = phi i64 [ %1363, %1360 ], [ %1365, %1364 ]
  %1369 = icmp slt i64 %1368, %1274
  br i1 %1369, label %1297, label %1295
1370:
  %1371 = phi i64 [ %1071, %1066 ], [ %1326, %1324 ], [ %1347, %1345 ], [ %1145, %1144 ], [ %1282, %1280 ], [ %1296, %1295 ]
  %1372 = freeze i64 %1371
  %1373 = icmp slt i64 %1372, 0
  %1374 = select i1 %1373, i64 258, i64 2
  br label %1375
1375:
  %1376 = phi i64 [ 2, %1058 ], [ %1374, %1370 ], [ 2, %1297 ], [ 2, %1284 ]
  %1377 = load i64, ptr %13, align 8
  %1378 = icmp eq i64 %1377, 0
  br i1 %1378, label %1379, label %1382
1379:
  store i64 %1037, ptr %1049, align 8
  %1380 = shl nuw nsw i64 %1376, 32
  %1381 = or disjoint i64 %1380, 82
  store i64 %1381, ptr %1047, align 8
  br label %1382
1382:
  %1383 = phi i64 [ %1055, %1035 ], [ %1376, %1379 ], [ %1376, %1375 ]
  %1384 = icmp eq i64 %1383, 258
  br i1 %1384, label %1388, label %1398
1385:
  %1386 = phi i64 [ %736, %731 ], [ %991, %989 ], [ %1012, %1010 ], [ %810, %809 ], [ %947, %945 ], [ %961, %960 ]
  %1387 = icmp sgt i64 %1386, -1
  br i1 %1387, label %1398, label %1388
1388:
  %1389 = add nsw i64 %715, -1
  %1390 = shl i64 %1389, 2
  %1391 = add i64 %1390, %2
  %1392 = inttoptr i64 %1391 to ptr
  %1393 = load i32, ptr %1392, align 4
  %1394 = shl i64 %715, 2
  %1395 = add i64 %1394, %2
  %1396 = inttoptr i64 %1395 to ptr
  store i32 %1393, ptr %1396, align 4
  %1397 = icmp sgt i64 %1389, %31
  br i1 %1397, label %713, label %1398
1398:
  %1399 = phi i64 [ %23, %41 ], [ %707, %706 ], [ %23, %703 ], [ %23, %22 ], [ %23, %700 ], [ %715, %1385 ], [ %715, %949 ], [ %715, %962 ], [ %1389, %1388 ], [ %715, %723 ], [ %715, %1382 ], [ %23, %280 ], [ %23, %267 ]
  %1400 = shl i64 %1399, 2
  %1401 = add i64 %1400, %2
  %1402 = inttoptr i64 %1401 to ptr
  store i32 %28, ptr %1402, align 4
  %1403 = icmp eq i64 %24, %11
  br i1 %1403, label %1417, label %22
1404:
  %1405 = phi i64 [ %1408, %1415 ], [ 12, %1419 ]
  %1406 = phi i64 [ %1407, %1415 ], [ %2, %1419 ]
  %1407 = phi i64 [ %1406, %1415 ], [ %1421, %1419 ]
  %1408 = shl nsw i64 %1405, 1
  %1409 = srem i64 %11, %1408
  %1410 = icmp sgt i64 %1409, 0
  %1411 = sdiv i64 %11, %1408
  %1412 = zext i1 %1410 to i64
  %1413 = add nsw i64 %1411, %1412
  %1414 = icmp sgt i64 %1413, 0
  br i1 %1414, label %1422, label %1415
1415:
  %1416 = icmp slt i64 %1408, %11
  br i1 %1416, label %1404, label %1438
1417:
  %1418 = icmp sgt i64 %11, 12
  br i1 %1418, label %1419, label %1438
1419:
  %1420 = and i64 %10, -4
  %1421 = add nsw i64 %1420, %2
  br label %1404
1422:
  %1423 = phi i64 [ %1425, %1422 ], [ %1413, %1404 ]
  %1424 = phi i64 [ %1426, %1422 ], [ 0, %1404 ]
  %1425 = add nsw i64 %1423, -1
  %1426 = add i64 %1424, %1408
  %1427 = add nsw i64 %1424, %1405
  %1428 = tail call i64 @llvm.smin.i64(i64 %11, i64 %1427)
  %1429 = shl nsw i64 %1428, 2
  %1430 = add nsw i64 %1429, %1406
  %1431 = tail call i64 @llvm.smin.i64(i64 %11, i64 %1426)
  %1432 = shl nsw i64 %1431, 2
  %1433 = add nsw i64 %1432, %1406
  %1434 = shl nsw i64 %1424, 2
  %1435 = add nsw i64 %1434, %1406
  %1436 = add nsw i64 %1434, %1407
  call fastcc void @7(ptr %6, i64 %1, i64 %1435, i64 %1430, i64 %1430, i64 %1433, i64 %1436)
  %1437 = icmp samesign ugt i64 %1423, 1
  br i1 %1437, label %1422, label %1415
1438:
  %1439 = phi i64 [ %2, %1417 ], [ %2, %4 ], [ %1407, %1415 ]
  %1440 = icmp eq i64 %3, 0
  br i1 %1440, label %1442, label %1441
1441:
  store i64 %14, ptr %13, align 8
  br label %1442
1442:
  br i1 %15, label %1470, label %1443
1443:
  %1444 = add i64 %2, -4
  br label %1459
1445:
  %1446 = shl i64 %1460, 2
  %1447 = add i64 %1444, %1446
  %1448 = inttoptr i64 %1447 to ptr
  %1449 = load i32, ptr %1448, align 4
  %1450 = icmp eq i32 %1449, %1466
  br i1 %1450, label %1456, label %1451
1451:
  %1452 = phi i64 [ %1446, %1445 ], [ 0, %1459 ]
  %1453 = add i64 %1452, %2
  %1454 = inttoptr i64 %1453 to ptr
  store i32 %1466, ptr %1454, align 4
  %1455 = add nsw i64 %1460, 1
  br label %1456
1456:
  %1457 = phi i64 [ %1455, %1451 ], [ %1460, %1445 ]
  %1458 = icmp eq i64 %1462, %11
  br i1 %1458, label %1468, label %1459
1459:
  %1460 = phi i64 [ 0, %1443 ], [ %1457, %1456 ]
  %1461 = phi i64 [ 0, %1443 ], [ %1462, %1456 ]
  %1462 = add nuw nsw i64 %1461, 1
  %1463 = shl i64 %1461, 2
  %1464 = add i64 %1463, %1439
  %1465 = inttoptr i64 %1464 to ptr
  %1466 = load i32, ptr %1465, align 4
  %1467 = icmp eq i64 %1460, 0
  br i1 %1467, label %1451, label %1445
1468:
  %1469 = shl nsw i64 %1457, 2
  br label %1470
1470:
  %1471 = phi i64 [ 0, %1442 ], [ %1469, %1468 ]
  %1472 = add nsw i64 %1471, %2
  store i64 %1472, ptr %8, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @8(ptr %5, i64 %1, i64 %2, i64 0)
  %1473 = load i64, ptr %5, align 8
  store i64 %1473, ptr %0, align 8
  ret void
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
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
  call fastcc void @8(ptr %6, i64 %1, i64 %2, i64 0)
  %40 = load i64, ptr %6, align 8
  store i64 %40, ptr %0, align 8
  ret void
}
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp slt i64 %2, %3
  %9 = icmp slt i64 %4, %5
  %10 = select i1 %8, i1 true, i1 %9
  br i1 %10, label %11, label %717
11:
  %12 = add i64 %1, 40
  %13 = inttoptr i64 %12 to ptr
  %14 = add i64 %1, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = add nsw i64 %1, 35652096
  br label %17
17:
  %18 = phi i64 [ %712, %710 ], [ %2, %11 ]
  %19 = phi i64 [ %711, %710 ], [ %4, %11 ]
  %20 = phi i64 [ %713, %710 ], [ %6, %11 ]
  %21 = icmp eq i64 %19, %5
  br i1 %21, label %22, label %24
22:
  %23 = inttoptr i64 %18 to ptr
  br label %701
24:
  %25 = icmp slt i64 %18, %3
  %26 = inttoptr i64 %19 to ptr
  br i1 %25, label %27, label %706
27:
  %28 = load i32, ptr %26, align 4
  %29 = zext i32 %28 to i64
  %30 = inttoptr i64 %18 to ptr
  %31 = load i32, ptr %30, align 4
  %32 = zext i32 %31 to i64
  %33 = or i64 %32, %29
  %34 = and i64 %33, 3
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %348, label %36
36:
  %37 = icmp eq i32 %28, %31
  br i1 %37, label %701, label %38
38:
  %39 = phi i64 [ %288, %284 ], [ %29, %36 ]
  %40 = phi i64 [ %287, %284 ], [ %32, %36 ]
  %41 = and i64 %39, 1
  %42 = and i64 %41, %40
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %50, label %44
44:
  %45 = shl nuw i64 %39, 32
  %46 = ashr i64 %45, 33
  %47 = shl nuw i64 %40, 32
  %48 = ashr i64 %47, 33
  %49 = sub nsw i64 %46, %48
  br label %698
50:
  %51 = icmp ne i64 %41, 0
  %52 = and i64 %39, 255
  %53 = icmp eq i64 %52, 10
  %54 = or i1 %51, %53
  %55 = and i64 %39, 2
  %56 = icmp eq i64 %55, 0
  %57 = select i1 %56, i64 4, i64 255
  %58 = and i64 %57, %39
  %59 = select i1 %54, i64 1, i64 %58
  %60 = and i64 %40, 1
  %61 = icmp ne i64 %60, 0
  %62 = and i64 %40, 255
  %63 = icmp eq i64 %62, 10
  %64 = or i1 %61, %63
  %65 = and i64 %40, 2
  %66 = icmp eq i64 %65, 0
  %67 = select i1 %66, i64 4, i64 255
  %68 = and i64 %67, %40
  %69 = select i1 %64, i64 1, i64 %68
  %70 = icmp ne i64 %59, %69
  %71 = icmp eq i64 %59, 1
  %72 = or i1 %71, %70
  br i1 %72, label %73, label %121
73:
  %74 = icmp eq i64 %59, %69
  %75 = icmp eq i64 %59, 14
  %76 = or i1 %75, %74
  %77 = icmp eq i64 %69, 14
  %78 = or i1 %77, %76
  br i1 %78, label %82, label %79
79:
  %80 = load i64, ptr %13, align 8
  %81 = or i64 %80, 1
  store i64 %81, ptr %13, align 8
  br label %82
82:
  br i1 %71, label %88, label %83
83:
  %84 = icmp samesign ult i64 %59, 7
  br i1 %84, label %85, label %88
85:
  %86 = getelementptr inbounds nuw i64, ptr @1, i64 %59
  %87 = load i64, ptr %86, align 8
  br label %88
88:
  %89 = phi i64 [ %87, %85 ], [ 2, %82 ], [ 0, %83 ]
  %90 = icmp eq i64 %69, 1
  br i1 %90, label %294, label %289
91:
  br i1 %71, label %97, label %92
92:
  %93 = icmp samesign ult i64 %59, 7
  br i1 %93, label %94, label %97
94:
  %95 = getelementptr inbounds nuw i64, ptr @1, i64 %59
  %96 = load i64, ptr %95, align 8
  br label %97
97:
  %98 = phi i64 [ %96, %94 ], [ 2, %91 ], [ 0, %92 ]
  br i1 %90, label %302, label %297
99:
  br i1 %71, label %118, label %121
100:
  %101 = shl nuw i64 %39, 32
  %102 = ashr i64 %101, 33
  br label %119
103:
  %104 = load i64, ptr %15, align 8
  %105 = add i64 %104, 200
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = lshr i64 %39, 8
  %109 = xor i64 %108, -1
  %110 = shl nsw i64 %109, 3
  %111 = add i64 %107, %110
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = add nsw i64 %113, 40
  %115 = inttoptr i64 %114 to ptr
  %116 = load i32, ptr %115, align 4
  %117 = sext i32 %116 to i64
  br label %119
118:
  br i1 %51, label %100, label %103
119:
  %120 = phi i64 [ %102, %100 ], [ %117, %103 ]
  br i1 %61, label %305, label %308
121:
  br i1 %56, label %124, label %122
122:
  %123 = sub nsw i64 %39, %40
  br label %698
124:
  %125 = icmp eq i64 %59, 4
  %126 = load i64, ptr %15, align 8
  %127 = shl nuw nsw i64 %39, 1
  br i1 %125, label %130, label %128
128:
  %129 = shl nuw nsw i64 %40, 1
  br label %244
130:
  %131 = add i64 %126, 4
  %132 = add i64 %131, %127
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = shl nuw nsw i64 %40, 1
  %136 = add i64 %131, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp eq i32 %134, %138
  br i1 %139, label %244, label %140
140:
  %141 = add nsw i64 %126, %127
  %142 = add i64 %141, 4
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  %146 = shl nuw nsw i64 %145, 1
  %147 = add nsw i64 %146, %126
  %148 = add i64 %147, 4
  %149 = inttoptr i64 %148 to ptr
  %150 = load i32, ptr %149, align 4
  %151 = add nsw i64 %126, %135
  %152 = add i64 %151, 4
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = zext i32 %154 to i64
  %156 = shl nuw nsw i64 %155, 1
  %157 = add nsw i64 %156, %126
  %158 = add i64 %157, 4
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = icmp eq i32 %160, 6
  %162 = icmp eq i32 %150, 6
  %163 = and i1 %162, %161
  br i1 %163, label %244, label %164
164:
  %165 = inttoptr i64 %157 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp ult i32 %166, 2
  br i1 %167, label %202, label %168
168:
  %169 = and i64 %39, 5
  %170 = icmp eq i64 %169, 4
  br i1 %170, label %171, label %185
171:
  %172 = inttoptr i64 %141 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %185, label %176
176:
  %177 = xor i32 %173, %166
  %178 = icmp ult i32 %177, 2
  br i1 %178, label %179, label %202
179:
  %180 = add nsw i64 %157, 8
  %181 = inttoptr i64 %180 to ptr
  %182 = load i32, ptr %181, align 4
  %183 = and i32 %182, 1
  %184 = icmp eq i32 %183, 0
  br i1 %184, label %240, label %202
185:
  %186 = add nsw i64 %147, 8
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = zext i32 %188 to i64
  %190 = and i32 %188, 1
  %191 = icmp ne i32 %190, 0
  %192 = and i64 %189, 255
  %193 = icmp eq i64 %192, 10
  %194 = or i1 %191, %193
  br i1 %194, label %202, label %195
195:
  %196 = and i32 %188, 2
  %197 = icmp eq i32 %196, 0
  %198 = select i1 %197, i64 4, i64 254
  %199 = and i64 %198, %189
  %200 = icmp ne i64 %199, 6
  %201 = or i1 %200, %161
  br i1 %201, label %202, label %240
202:
  %203 = inttoptr i64 %147 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = icmp ult i32 %204, 2
  br i1 %205, label %244, label %206
206:
  %207 = and i64 %40, 7
  %208 = icmp eq i64 %207, 4
  br i1 %208, label %209, label %223
209:
  %210 = inttoptr i64 %151 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 1
  %213 = icmp eq i32 %212, 0
  br i1 %213, label %223, label %214
214:
  %215 = xor i32 %211, %204
  %216 = icmp ult i32 %215, 2
  br i1 %216, label %217, label %244
217:
  %218 = add nsw i64 %147, 8
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = and i32 %220, 1
  %222 = icmp eq i32 %221, 0
  br i1 %222, label %240, label %244
223:
  %224 = add nsw i64 %157, 8
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = zext i32 %226 to i64
  %228 = and i32 %226, 1
  %229 = icmp ne i32 %228, 0
  %230 = and i64 %227, 255
  %231 = icmp eq i64 %230, 10
  %232 = or i1 %229, %231
  br i1 %232, label %244, label %233
233:
  %234 = and i32 %226, 2
  %235 = icmp eq i32 %234, 0
  %236 = select i1 %235, i64 4, i64 254
  %237 = and i64 %236, %227
  %238 = icmp ne i64 %237, 6
  %239 = or i1 %238, %162
  br i1 %239, label %244, label %240
240:
  %241 = load i64, ptr %13, align 8
  %242 = or i64 %241, 1
  store i64 %242, ptr %13, align 8
  %243 = load i64, ptr %15, align 8
  br label %244
244:
  %245 = phi i64 [ %129, %128 ], [ %135, %223 ], [ %135, %233 ], [ %135, %202 ], [ %135, %214 ], [ %135, %140 ], [ %135, %217 ], [ %135, %240 ], [ %135, %130 ]
  %246 = phi i64 [ %126, %128 ], [ %126, %223 ], [ %126, %233 ], [ %126, %202 ], [ %126, %214 ], [ %126, %140 ], [ %126, %217 ], [ %243, %240 ], [ %126, %130 ]
  %247 = phi i1 [ false, %128 ], [ true, %223 ], [ true, %233 ], [ true, %202 ], [ true, %214 ], [ true, %140 ], [ true, %217 ], [ true, %240 ], [ false, %130 ]
  %248 = add nsw i64 %246, %127
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = lshr i32 %250, 1
  %252 = zext nneg i32 %251 to i64
  %253 = add nsw i64 %246, %245
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = lshr i32 %255, 1
  %257 = icmp eq i32 %251, %256
  br i1 %257, label %261, label %258
258:
  %259 = zext nneg i32 %256 to i64
  %260 = sub nsw i64 %252, %259
  br label %698
261:
  br i1 %247, label %262, label %270
262:
  %263 = add i64 %248, 4
  %264 = inttoptr i64 %263 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = add i64 %253, 4
  %267 = inttoptr i64 %266 to ptr
  %268 = load i32, ptr %267, align 4
  %269 = icmp eq i32 %265, %268
  br i1 %269, label %701, label %284
270:
  %271 = add nsw i64 %248, 8
  %272 = add nsw i64 %253, 8
  br label %326
273:
  %274 = sub nsw i64 %39, %40
  br label %698
275:
  %276 = shl i64 %346, 2
  %277 = add i64 %276, %271
  %278 = inttoptr i64 %277 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = add i64 %276, %272
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = icmp eq i32 %279, %282
  br i1 %283, label %701, label %284
284:
  %285 = phi i32 [ %279, %275 ], [ %265, %262 ]
  %286 = phi i32 [ %282, %275 ], [ %268, %262 ]
  %287 = zext i32 %286 to i64
  %288 = zext i32 %285 to i64
  br label %38
289:
  %290 = icmp samesign ult i64 %69, 7
  br i1 %290, label %291, label %294
291:
  %292 = getelementptr inbounds nuw i64, ptr @1, i64 %69
  %293 = load i64, ptr %292, align 8
  br label %294
294:
  %295 = phi i64 [ %293, %291 ], [ 2, %88 ], [ 0, %289 ]
  %296 = icmp eq i64 %89, %295
  br i1 %296, label %99, label %91
297:
  %298 = icmp samesign ult i64 %69, 7
  br i1 %298, label %299, label %302
299:
  %300 = getelementptr inbounds nuw i64, ptr @0, i64 %69
  %301 = load i64, ptr %300, align 8
  br label %302
302:
  %303 = phi i64 [ %301, %299 ], [ -2, %97 ], [ 0, %297 ]
  %304 = add nsw i64 %303, %98
  br label %698
305:
  %306 = shl nuw i64 %40, 32
  %307 = ashr i64 %306, 33
  br label %323
308:
  %309 = load i64, ptr %15, align 8
  %310 = add i64 %309, 200
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = lshr i64 %40, 8
  %314 = xor i64 %313, -1
  %315 = shl nsw i64 %314, 3
  %316 = add i64 %312, %315
  %317 = inttoptr i64 %316 to ptr
  %318 = load i64, ptr %317, align 8
  %319 = add nsw i64 %318, 40
  %320 = inttoptr i64 %319 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = sext i32 %321 to i64
  br label %323
323:
  %324 = phi i64 [ %307, %305 ], [ %322, %308 ]
  %325 = sub nsw i64 %120, %324
  br label %698
326:
  %327 = phi i64 [ 0, %270 ], [ %343, %342 ]
  %328 = shl nsw i64 %327, 2
  %329 = add nsw i64 %328, %271
  %330 = add nsw i64 %328, %272
  %331 = inttoptr i64 %329 to ptr
  %332 = load <8 x i32>, ptr %331, align 4
  %333 = inttoptr i64 %330 to ptr
  %334 = load <8 x i32>, ptr %333, align 4
  %335 = icmp ne <8 x i32> %332, %334
  %336 = bitcast <8 x i1> %335 to i8
  %337 = icmp eq i8 %336, 0
  br i1 %337, label %342, label %338
338:
  %339 = tail call i8 @llvm.cttz.i8(i8 %336, i1 true)
  %340 = zext nneg i8 %339 to i64
  %341 = or disjoint i64 %327, %340
  br label %345
342:
  %343 = add nuw nsw i64 %327, 8
  %344 = icmp samesign ult i64 %343, %252
  br i1 %344, label %326, label %345
345:
  %346 = phi i64 [ %341, %338 ], [ %343, %342 ]
  %347 = icmp slt i64 %346, %252
  br i1 %347, label %275, label %273
348:
  %349 = shl nuw i64 %32, 32
  %350 = or disjoint i64 %349, %29
  %351 = xor i64 %350, -7046029254386353131
  %352 = zext i64 %351 to i128
  %353 = mul nuw i128 %352, 15485907386658061761
  %354 = lshr i128 %353, 64
  %355 = xor i128 %354, %353
  %356 = trunc i128 %355 to i64
  %357 = and i64 %356, 262128
  %358 = add nsw i64 %16, %357
  %359 = add i64 %358, 8
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = inttoptr i64 %358 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = and i64 %361, 4294967295
  %365 = icmp ne i64 %363, %350
  %366 = icmp ne i64 %364, 82
  %367 = or i1 %365, %366
  %368 = lshr i64 %361, 32
  %369 = icmp eq i64 %368, 0
  %370 = or i1 %369, %367
  br i1 %370, label %371, label %695
371:
  %372 = icmp eq i32 %28, %31
  br i1 %372, label %688, label %373
373:
  %374 = phi i64 [ %623, %619 ], [ %32, %371 ]
  %375 = phi i64 [ %622, %619 ], [ %29, %371 ]
  %376 = and i64 %374, 1
  %377 = and i64 %376, %375
  %378 = icmp eq i64 %377, 0
  br i1 %378, label %385, label %379
379:
  %380 = shl nuw i64 %375, 32
  %381 = ashr i64 %380, 33
  %382 = shl nuw i64 %374, 32
  %383 = ashr i64 %382, 33
  %384 = sub nsw i64 %381, %383
  br label %683
385:
  %386 = and i64 %375, 1
  %387 = icmp ne i64 %386, 0
  %388 = and i64 %375, 255
  %389 = icmp eq i64 %388, 10
  %390 = or i1 %387, %389
  %391 = and i64 %375, 2
  %392 = icmp eq i64 %391, 0
  %393 = select i1 %392, i64 4, i64 255
  %394 = and i64 %393, %375
  %395 = select i1 %390, i64 1, i64 %394
  %396 = icmp ne i64 %376, 0
  %397 = and i64 %374, 255
  %398 = icmp eq i64 %397, 10
  %399 = or i1 %396, %398
  %400 = and i64 %374, 2
  %401 = icmp eq i64 %400, 0
  %402 = select i1 %401, i64 4, i64 255
  %403 = and i64 %402, %374
  %404 = select i1 %399, i64 1, i64 %403
  %405 = icmp ne i64 %395, %404
  %406 = icmp eq i64 %395, 1
  %407 = or i1 %405, %406
  br i1 %407, label %408, label %456
408:
  %409 = icmp eq i64 %395, %404
  %410 = icmp eq i64 %395, 14
  %411 = or i1 %409, %410
  %412 = icmp eq i64 %404, 14
  %413 = or i1 %412, %411
  br i1 %413, label %417, label %414
414:
  %415 = load i64, ptr %13, align 8
  %416 = or i64 %415, 1
  store i64 %416, ptr %13, align 8
  br label %417
417:
  br i1 %406, label %423, label %418
418:
  %419 = icmp samesign ult i64 %395, 7
  br i1 %419, label %420, label %423
420:
  %421 = getelementptr inbounds nuw i64, ptr @1, i64 %395
  %422 = load i64, ptr %421, align 8
  br label %423
423:
  %424 = phi i64 [ %422, %420 ], [ 2, %417 ], [ 0, %418 ]
  %425 = icmp eq i64 %404, 1
  br i1 %425, label %629, label %624
426:
  br i1 %406, label %432, label %427
427:
  %428 = icmp samesign ult i64 %395, 7
  br i1 %428, label %429, label %432
429:
  %430 = getelementptr inbounds nuw i64, ptr @1, i64 %395
  %431 = load i64, ptr %430, align 8
  br label %432
432:
  %433 = phi i64 [ %431, %429 ], [ 2, %426 ], [ 0, %427 ]
  br i1 %425, label %637, label %632
434:
  br i1 %406, label %453, label %456
435:
  %436 = shl nuw i64 %375, 32
  %437 = ashr i64 %436, 33
  br label %454
438:
  %439 = load i64, ptr %15, align 8
  %440 = add i64 %439, 200
  %441 = inttoptr i64 %440 to ptr
  %442 = load i64, ptr %441, align 8
  %443 = lshr i64 %375, 8
  %444 = xor i64 %443, -1
  %445 = shl nsw i64 %444, 3
  %446 = add i64 %442, %445
  %447 = inttoptr i64 %446 to ptr
  %448 = load i64, ptr %447, align 8
  %449 = add nsw i64 %448, 40
  %450 = inttoptr i64 %449 to ptr
  %451 = load i32, ptr %450, align 4
  %452 = sext i32 %451 to i64
  br label %454
453:
  br i1 %387, label %435, label %438
454:
  %455 = phi i64 [ %437, %435 ], [ %452, %438 ]
  br i1 %396, label %640, label %643
456:
  br i1 %392, label %459, label %457
457:
  %458 = sub nsw i64 %375, %374
  br label %683
459:
  %460 = icmp eq i64 %395, 4
  %461 = load i64, ptr %15, align 8
  %462 = shl nuw nsw i64 %375, 1
  br i1 %460, label %465, label %463
463:
  %464 = shl nuw nsw i64 %374, 1
  br label %579
465:
  %466 = add i64 %461, 4
  %467 = add i64 %466, %462
  %468 = inttoptr i64 %467 to ptr
  %469 = load i32, ptr %468, align 4
  %470 = shl nuw nsw i64 %374, 1
  %471 = add i64 %466, %470
  %472 = inttoptr i64 %471 to ptr
  %473 = load i32, ptr %472, align 4
  %474 = icmp eq i32 %469, %473
  br i1 %474, label %579, label %475
475:
  %476 = add nsw i64 %461, %462
  %477 = add i64 %476, 4
  %478 = inttoptr i64 %477 to ptr
  %479 = load i32, ptr %478, align 4
  %480 = zext i32 %479 to i64
  %481 = shl nuw nsw i64 %480, 1
  %482 = add nsw i64 %481, %461
  %483 = add i64 %482, 4
  %484 = inttoptr i64 %483 to ptr
  %485 = load i32, ptr %484, align 4
  %486 = add nsw i64 %461, %470
  %487 = add i64 %486, 4
  %488 = inttoptr i64 %487 to ptr
  %489 = load i32, ptr %488, align 4
  %490 = zext i32 %489 to i64
  %491 = shl nuw nsw i64 %490, 1
  %492 = add nsw i64 %491, %461
  %493 = add i64 %492, 4
  %494 = inttoptr i64 %493 to ptr
  %495 = load i32, ptr %494, align 4
  %496 = icmp eq i32 %495, 6
  %497 = icmp eq i32 %485, 6
  %498 = and i1 %497, %496
  br i1 %498, label %579, label %499
499:
  %500 = inttoptr i64 %492 to ptr
  %501 = load i32, ptr %500, align 4
  %502 = icmp ult i32 %501, 2
  br i1 %502, label %537, label %503
503:
  %504 = and i64 %375, 5
  %505 = icmp eq i64 %504, 4
  br i1 %505, label %506, label %520
506:
  %507 = inttoptr i64 %476 to ptr
  %508 = load i32, ptr %507, align 4
  %509 = and i32 %508, 1
  %510 = icmp eq i32 %509, 0
  br i1 %510, label %520, label %511
511:
  %512 = xor i32 %508, %501
  %513 = icmp ult i32 %512, 2
  br i1 %513, label %514, label %537
514:
  %515 = add nsw i64 %492, 8
  %516 = inttoptr i64 %515 to ptr
  %517 = load i32, ptr %516, align 4
  %518 = and i32 %517, 1
  %519 = icmp eq i32 %518, 0
  br i1 %519, label %575, label %537
520:
  %521 = add nsw i64 %482, 8
  %522 = inttoptr i64 %521 to ptr
  %523 = load i32, ptr %522, align 4
  %524 = zext i32 %523 to i64
  %525 = and i32 %523, 1
  %526 = icmp ne i32 %525, 0
  %527 = and i64 %524, 255
  %528 = icmp eq i64 %527, 10
  %529 = or i1 %526, %528
  br i1 %529, label %537, label %530
530:
  %531 = and i32 %523, 2
  %532 = icmp eq i32 %531, 0
  %533 = select i1 %532, i64 4, i64 254
  %534 = and i64 %533, %524
  %535 = icmp ne i64 %534, 6
  %536 = or i1 %535, %496
  br i1 %536, label %537, label %575
537:
  %538 = inttoptr i64 %482 to ptr
  %539 = load i32, ptr %538, align 4
  %540 = icmp ult i32 %539, 2
  br i1 %540, label %579, label %541
541:
  %542 = and i64 %374, 7
  %543 = icmp eq i64 %542, 4
  br i1 %543, label %544, label %558
544:
  %545 = inttoptr i64 %486 to ptr
  %546 = load i32, ptr %545, align 4
  %547 = and i32 %546, 1
  %548 = icmp eq i32 %547, 0
  br i1 %548, label %558, label %549
549:
  %550 = xor i32 %546, %539
  %551 = icmp ult i32 %550, 2
  br i1 %551, label %552, label %579
552:
  %553 = add nsw i64 %482, 8
  %554 = inttoptr i64 %553 to ptr
  %555 = load i32, ptr %554, align 4
  %556 = and i32 %555, 1
  %557 = icmp eq i32 %556, 0
  br i1 %557, label %575, label %579
558:
  %559 = add nsw i64 %492, 8
  %560 = inttoptr i64 %559 to ptr
  %561 = load i32, ptr %560, align 4
  %562 = zext i32 %561 to i64
  %563 = and i32 %561, 1
  %564 = icmp ne i32 %563, 0
  %565 = and i64 %562, 255
  %566 = icmp eq i64 %565, 10
  %567 = or i1 %564, %566
  br i1 %567, label %579, label %568
568:
  %569 = and i32 %561, 2
  %570 = icmp eq i32 %569, 0
  %571 = select i1 %570, i64 4, i64 254
  %572 = and i64 %571, %562
  %573 = icmp ne i64 %572, 6
  %574 = or i1 %573, %497
  br i1 %574, label %579, label %575
575:
  %576 = load i64, ptr %13, align 8
  %577 = or i64 %576, 1
  store i64 %577, ptr %13, align 8
  %578 = load i64, ptr %15, align 8
  br label %579
579:
  %580 = phi i64 [ %464, %463 ], [ %470, %558 ], [ %470, %568 ], [ %470, %537 ], [ %470, %549 ], [ %470, %475 ], [ %470, %552 ], [ %470, %575 ], [ %470, %465 ]
  %581 = phi i64 [ %461, %463 ], [ %461, %558 ], [ %461, %568 ], [ %461, %537 ], [ %461, %549 ], [ %461, %475 ], [ %461, %552 ], [ %578, %575 ], [ %461, %465 ]
  %582 = phi i1 [ false, %463 ], [ true, %558 ], [ true, %568 ], [ true, %537 ], [ true, %549 ], [ true, %475 ], [ true, %552 ], [ true, %575 ], [ false, %465 ]
  %583 = add nsw i64 %581, %462
  %584 = inttoptr i64 %583 to ptr
  %585 = load i32, ptr %584, align 4
  %586 = lshr i32 %585, 1
  %587 = zext nneg i32 %586 to i64
  %588 = add nsw i64 %581, %580
  %589 = inttoptr i64 %588 to ptr
  %590 = load i32, ptr %589, align 4
  %591 = lshr i32 %590, 1
  %592 = icmp eq i32 %586, %591
  br i1 %592, label %596, label %593
593:
  %594 = zext nneg i32 %591 to i64
  %595 = sub nsw i64 %587, %594
  br label %683
596:
  br i1 %582, label %597, label %605
597:
  %598 = add i64 %583, 4
  %599 = inttoptr i64 %598 to ptr
  %600 = load i32, ptr %599, align 4
  %601 = add i64 %588, 4
  %602 = inttoptr i64 %601 to ptr
  %603 = load i32, ptr %602, align 4
  %604 = icmp eq i32 %600, %603
  br i1 %604, label %688, label %619
605:
  %606 = add nsw i64 %583, 8
  %607 = add nsw i64 %588, 8
  br label %661
608:
  %609 = sub nsw i64 %375, %374
  br label %683
610:
  %611 = shl i64 %681, 2
  %612 = add i64 %611, %606
  %613 = inttoptr i64 %612 to ptr
  %614 = load i32, ptr %613, align 4
  %615 = add i64 %611, %607
  %616 = inttoptr i64 %615 to ptr
  %617 = load i32, ptr %616, align 4
  %618 = icmp eq i32 %614, %617
  br i1 %618, label %688, label %619
619:
  %620 = phi i32 [ %617, %610 ], [ %603, %597 ]
  %621 = phi i32 [ %614, %610 ], [ %600, %597 ]
  %622 = zext i32 %621 to i64
  %623 = zext i32 %620 to i64
  br label %373
624:
  %625 = icmp samesign ult i64 %404, 7
  br i1 %625, label %626, label %629
626:
  %627 = getelementptr inbounds nuw i64, ptr @1, i64 %404
  %628 = load i64, ptr %627, align 8
  br label %629
629:
  %630 = phi i64 [ %628, %626 ], [ 2, %423 ], [ 0, %624 ]
  %631 = icmp eq i64 %424, %630
  br i1 %631, label %434, label %426
632:
  %633 = icmp samesign ult i64 %404, 7
  br i1 %633, label %634, label %637
634:
  %635 = getelementptr inbounds nuw i64, ptr @0, i64 %404
  %636 = load i64, ptr %635, align 8
  br label %637
637:
  %638 = phi i64 [ %636, %634 ], [ -2, %432 ], [ 0, %632 ]
  %639 = add nsw i64 %638, %433
  br label %683
640:
  %641 = shl nuw i64 %374, 32
  %642 = ashr i64 %641, 33
  br label %658
643:
  %644 = load i64, ptr %15, align 8
  %645 = add i64 %644, 200
  %646 = inttoptr i64 %645 to ptr
  %647 = load i64, ptr %646, align 8
  %648 = lshr i64 %374, 8
  %649 = xor i64 %648, -1
  %650 = shl nsw i64 %649, 3
  %651 = add i64 %647, %650
  %652 = inttoptr i64 %651 to ptr
  %653 = load i64, ptr %652, align 8
  %654 = add nsw i64 %653, 40
  %655 = inttoptr i64 %654 to ptr
  %656 = load i32, ptr %655, align 4
  %657 = sext i32 %656 to i64
  br label %658
658:
  %659 = phi i64 [ %642, %640 ], [ %657, %643 ]
  %660 = sub nsw i64 %455, %659
  br label %683
661:
  %662 = phi i64 [ 0, %605 ], [ %678, %677 ]
  %663 = shl nsw i64 %662, 2
  %664 = add nsw i64 %663, %606
  %665 = add nsw i64 %663, %607
  %666 = inttoptr i64 %664 to ptr
  %667 = load <8 x i32>, ptr %666, align 4
  %668 = inttoptr i64 %665 to ptr
  %669 = load <8 x i32>, ptr %668, align 4
  %670 = icmp ne <8 x i32> %667, %669
  %671 = bitcast <8 x i1> %670 to i8
  %672 = icmp eq i8 %671, 0
  br i1 %672, label %677, label %673
673:
  %674 = tail call i8 @llvm.cttz.i8(i8 %671, i1 true)
  %675 = zext nneg i8 %674 to i64
  %676 = or disjoint i64 %662, %675
  br label %680
677:
  %678 = add nuw nsw i64 %662, 8
  %679 = icmp samesign ult i64 %678, %587
  br i1 %679, label %661, label %680
680:
  %681 = phi i64 [ %676, %673 ], [ %678, %677 ]
  %682 = icmp slt i64 %681, %587
  br i1 %682, label %610, label %608
683:
  %684 = phi i64 [ %384, %379 ], [ %639, %637 ], [ %660, %658 ], [ %458, %457 ], [ %595, %593 ], [ %609, %608 ]
  %685 = freeze i64 %684
  %686 = icmp slt i64 %685, 0
  %687 = select i1 %686, i64 258, i64 2
  br label %688
688:
  %689 = phi i64 [ 2, %371 ], [ %687, %683 ], [ 2, %610 ], [ 2, %597 ]
  %690 = load i64, ptr %13, align 8
  %691 = icmp eq i64 %690, 0
  br i1 %691, label %692, label %695
692:
  store i64 %350, ptr %362, align 8
  %693 = shl nuw nsw i64 %689, 32
  %694 = or disjoint i64 %693, 82
  store i64 %694, ptr %360, align 8
  br label %695
695:
  %696 = phi i64 [ %368, %348 ], [ %689, %692 ], [ %689, %688 ]
  %697 = icmp eq i64 %696, 258
  br i1 %697, label %706, label %701
698:
  %699 = phi i64 [ %49, %44 ], [ %304, %302 ], [ %325, %323 ], [ %123, %122 ], [ %260, %258 ], [ %274, %273 ]
  %700 = icmp sgt i64 %699, -1
  br i1 %700, label %701, label %706
701:
  %702 = phi ptr [ %23, %22 ], [ %30, %695 ], [ %30, %698 ], [ %30, %36 ], [ %30, %275 ], [ %30, %262 ]
  %703 = load i32, ptr %702, align 4
  %704 = inttoptr i64 %20 to ptr
  store i32 %703, ptr %704, align 4
  %705 = add nsw i64 %18, 4
  br label %710
706:
  %707 = load i32, ptr %26, align 4
  %708 = inttoptr i64 %20 to ptr
  store i32 %707, ptr %708, align 4
  %709 = add nsw i64 %19, 4
  br label %710
710:
  %711 = phi i64 [ %19, %701 ], [ %709, %706 ]
  %712 = phi i64 [ %705, %701 ], [ %18, %706 ]
  %713 = add nsw i64 %20, 4
  %714 = icmp slt i64 %712, %3
  %715 = icmp slt i64 %711, %5
  %716 = select i1 %714, i1 true, i1 %715
  br i1 %716, label %17, label %717
717:
  %718 = phi i64 [ %6, %7 ], [ %713, %710 ]
  store i64 %718, ptr %0, align 8
  ret void
}
define internal fastcc void @8(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  %74 = add i64 %1, 360
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 368
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 376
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
  %163 = add i64 %1, 376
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
  call fastcc void @9(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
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
  call fastcc void @9(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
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
define internal fastcc void @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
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
define i64 @make_set(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @5(ptr %4, i64 %0, i64 %1, i64 %2)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %1, i64 0)
  %25 = load i64, ptr %4, align 8
  br label %26
26:
  %27 = phi i64 [ %25, %24 ], [ %2, %23 ]
  ret i64 %27
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @8(ptr %5, i64 %1, i64 %244, i64 0)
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
  call fastcc void @10(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  br label %67
15:
  %16 = add i64 %1, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = shl nsw i64 %2, 1
  %20 = add nsw i64 %18, %19
  %21 = add nsw i64 %20, 8
  %22 = inttoptr i64 %20 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = lshr i32 %23, 1
  %25 = zext nneg i32 %24 to i64
  %26 = icmp ult i32 %23, 258
  br i1 %26, label %27, label %47
27:
  %28 = trunc i64 %3 to i32
  %29 = insertelement <8 x i32> poison, i32 %28, i64 0
  %30 = shufflevector <8 x i32> %29, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %31
31:
  %32 = phi i64 [ %45, %44 ], [ 0, %27 ]
  %33 = shl nsw i64 %32, 2
  %34 = add nsw i64 %33, %21
  %35 = inttoptr i64 %34 to ptr
  %36 = load <8 x i32>, ptr %35, align 4
  %37 = icmp eq <8 x i32> %36, %30
  %38 = bitcast <8 x i1> %37 to i8
  %39 = icmp eq i8 %38, 0
  br i1 %39, label %44, label %40
40:
  %41 = tail call i8 @llvm.cttz.i8(i8 %38, i1 true)
  %42 = zext nneg i8 %41 to i64
  %43 = or disjoint i64 %32, %42
  br label %60
44:
  %45 = add nuw nsw i64 %32, 8
  %46 = icmp samesign ult i64 %45, %25
  br i1 %46, label %31, label %60
47:
  %48 = add i64 %1, 40
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @4(ptr %5, i64 %1, i64 %21, i64 %25, i64 %3)
  %51 = load i64, ptr %5, align 8
  store i64 %50, ptr %49, align 8
  %52 = icmp slt i64 %51, %25
  br i1 %52, label %53, label %63
53:
  %54 = shl i64 %51, 2
  %55 = add i64 %54, %21
  %56 = inttoptr i64 %55 to ptr
  %57 = load i32, ptr %56, align 4
  %58 = zext i32 %57 to i64
  %59 = icmp eq i64 %3, %58
  br i1 %59, label %64, label %63
60:
  %61 = phi i64 [ %43, %40 ], [ %45, %44 ]
  %62 = icmp slt i64 %61, %25
  br i1 %62, label %64, label %63
63:
  br label %69
64:
  %65 = phi i64 [ %51, %53 ], [ %61, %60 ]
  %66 = icmp sgt i64 %65, -1
  br i1 %66, label %67, label %69
67:
  %68 = phi i64 [ %90, %69 ], [ 0, %10 ], [ %2, %64 ], [ %138, %135 ], [ %138, %155 ]
  store i64 %68, ptr %0, align 8
  ret void
69:
  %70 = shl i64 %3, 32
  %71 = or i64 %70, %2
  %72 = add nsw i64 %1, 35914240
  %73 = xor i64 %71, -7046029254386353131
  %74 = zext i64 %73 to i128
  %75 = mul nuw i128 %74, 15485907386658061701
  %76 = lshr i128 %75, 64
  %77 = xor i128 %76, %75
  %78 = trunc i128 %77 to i64
  %79 = and i64 %78, 32752
  %80 = add nsw i64 %72, %79
  %81 = add i64 %80, 8
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = inttoptr i64 %80 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = and i64 %83, 4294967295
  %87 = icmp ne i64 %85, %71
  %88 = icmp ne i64 %86, 22
  %89 = or i1 %87, %88
  %90 = lshr i64 %83, 32
  %91 = icmp eq i64 %90, 0
  %92 = or i1 %91, %89
  br i1 %92, label %93, label %67
93:
  %94 = load i64, ptr %17, align 8
  %95 = add nsw i64 %94, %19
  %96 = add nsw i64 %95, 8
  %97 = inttoptr i64 %95 to ptr
  %98 = load i32, ptr %97, align 4
  %99 = lshr i32 %98, 1
  %100 = zext nneg i32 %99 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %96, i64 %100, i64 %3)
  %101 = load i64, ptr %6, align 8
  %102 = add i64 %1, 48
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add nuw i64 %101, 7
  %106 = lshr i64 %105, 3
  %107 = icmp slt i64 %101, 1
  %108 = icmp eq i64 %106, 0
  %109 = select i1 %107, i1 true, i1 %108
  br i1 %109, label %110, label %123
110:
  %111 = shl nsw i64 %101, 2
  %112 = add nsw i64 %104, %111
  %113 = trunc i64 %3 to i32
  %114 = inttoptr i64 %112 to ptr
  store i32 %113, ptr %114, align 4
  %115 = add nsw i64 %112, 4
  store i64 %115, ptr %103, align 8
  %116 = add nsw i64 %111, %96
  %117 = sub nsw i64 %100, %101
  %118 = add nuw i64 %117, 7
  %119 = lshr i64 %118, 3
  %120 = icmp slt i64 %117, 1
  %121 = icmp eq i64 %119, 0
  %122 = select i1 %120, i1 true, i1 %121
  br i1 %122, label %135, label %143
123:
  %124 = phi i64 [ %126, %123 ], [ %106, %93 ]
  %125 = phi i64 [ %127, %123 ], [ 0, %93 ]
  %126 = add nsw i64 %124, -1
  %127 = add nuw i64 %125, 8
  %128 = shl nsw i64 %125, 2
  %129 = add nsw i64 %128, %96
  %130 = add nsw i64 %128, %104
  %131 = inttoptr i64 %129 to ptr
  %132 = load <8 x i32>, ptr %131, align 4
  %133 = inttoptr i64 %130 to ptr
  store <8 x i32> %132, ptr %133, align 4
  %134 = icmp samesign ugt i64 %124, 1
  br i1 %134, label %123, label %110
135:
  %136 = shl nsw i64 %117, 2
  %137 = add nsw i64 %115, %136
  store i64 %137, ptr %103, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @8(ptr %7, i64 %1, i64 %104, i64 0)
  %138 = load i64, ptr %7, align 8
  %139 = add i64 %1, 40
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, 0
  br i1 %142, label %155, label %67
143:
  %144 = phi i64 [ %147, %143 ], [ 0, %110 ]
  %145 = phi i64 [ %146, %143 ], [ %119, %110 ]
  %146 = add nsw i64 %145, -1
  %147 = add nuw i64 %144, 8
  %148 = shl nsw i64 %144, 2
  %149 = add nsw i64 %116, %148
  %150 = add nsw i64 %148, %115
  %151 = inttoptr i64 %149 to ptr
  %152 = load <8 x i32>, ptr %151, align 4
  %153 = inttoptr i64 %150 to ptr
  store <8 x i32> %152, ptr %153, align 4
  %154 = icmp samesign ugt i64 %145, 1
  br i1 %154, label %143, label %135
155:
  store i64 %71, ptr %84, align 8
  %156 = shl i64 %138, 32
  %157 = or disjoint i64 %156, 22
  store i64 %157, ptr %82, align 8
  br label %67
}
define i64 @insert(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @11(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @remove(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  store i64 0, ptr %6, align 8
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
  %17 = add nsw i64 %16, %9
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
  br i1 %29, label %30, label %917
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
  br label %917
38:
  %39 = add i64 %0, 32
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = shl nsw i64 %1, 1
  %43 = add nsw i64 %41, %42
  %44 = add nsw i64 %43, 8
  %45 = inttoptr i64 %43 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = lshr i32 %46, 1
  %48 = zext nneg i32 %47 to i64
  %49 = icmp ult i32 %46, 258
  br i1 %49, label %50, label %70
50:
  %51 = trunc i64 %2 to i32
  %52 = insertelement <8 x i32> poison, i32 %51, i64 0
  %53 = shufflevector <8 x i32> %52, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %54
54:
  %55 = phi i64 [ %68, %67 ], [ 0, %50 ]
  %56 = shl nsw i64 %55, 2
  %57 = add nsw i64 %56, %44
  %58 = inttoptr i64 %57 to ptr
  %59 = load <8 x i32>, ptr %58, align 4
  %60 = icmp eq <8 x i32> %59, %53
  %61 = bitcast <8 x i1> %60 to i8
  %62 = icmp eq i8 %61, 0
  br i1 %62, label %67, label %63
63:
  %64 = tail call i8 @llvm.cttz.i8(i8 %61, i1 true)
  %65 = zext nneg i8 %64 to i64
  %66 = or disjoint i64 %55, %65
  br label %86
67:
  %68 = add nuw nsw i64 %55, 8
  %69 = icmp samesign ult i64 %68, %48
  br i1 %69, label %54, label %86
70:
  %71 = add i64 %0, 40
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %44, i64 %48, i64 %2)
  %74 = load i64, ptr %4, align 8
  store i64 %73, ptr %72, align 8
  %75 = icmp slt i64 %74, %48
  br i1 %75, label %78, label %76
76:
  %77 = load i64, ptr %40, align 8
  br label %90
78:
  %79 = shl i64 %74, 2
  %80 = add i64 %79, %44
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = zext i32 %82 to i64
  %84 = icmp eq i64 %2, %83
  %85 = load i64, ptr %40, align 8
  br i1 %84, label %92, label %90
86:
  %87 = phi i64 [ %66, %63 ], [ %68, %67 ]
  %88 = icmp slt i64 %87, %48
  br i1 %88, label %89, label %90
89:
  br label %844
90:
  %91 = phi i64 [ %77, %76 ], [ %41, %86 ], [ %85, %78 ]
  br label %94
92:
  %93 = icmp slt i64 %74, 0
  br i1 %93, label %94, label %844
94:
  %95 = phi i64 [ %91, %90 ], [ %85, %92 ]
  %96 = add nsw i64 %95, %42
  %97 = add i64 %96, 4
  %98 = inttoptr i64 %97 to ptr
  %99 = load i32, ptr %98, align 4
  %100 = zext i32 %99 to i64
  %101 = and i64 %2, 1
  %102 = icmp ne i64 %101, 0
  %103 = and i64 %2, 255
  %104 = icmp eq i64 %103, 10
  %105 = or i1 %102, %104
  %106 = and i64 %2, 2
  %107 = icmp eq i64 %106, 0
  %108 = select i1 %107, i64 4, i64 255
  %109 = and i64 %108, %2
  %110 = select i1 %105, i64 1, i64 %109
  %111 = icmp eq i64 %110, %100
  %112 = icmp eq i32 %99, 14
  %113 = or i1 %112, %111
  %114 = icmp eq i64 %110, 14
  %115 = or i1 %114, %113
  br i1 %115, label %121, label %116
116:
  %117 = add i64 %0, 40
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = or i64 %119, 1
  store i64 %120, ptr %118, align 8
  br label %855
121:
  %122 = and i64 %2, 3
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %124, label %855
124:
  %125 = inttoptr i64 %96 to ptr
  %126 = load i32, ptr %125, align 4
  %127 = icmp ult i32 %126, 2
  br i1 %127, label %855, label %128
128:
  %129 = lshr i32 %126, 1
  %130 = zext nneg i32 %129 to i64
  %131 = icmp ugt i32 %126, 257
  br i1 %131, label %840, label %132
132:
  %133 = and i64 %2, 4
  %134 = icmp eq i64 %133, 0
  %135 = shl nsw i64 %2, 1
  br i1 %134, label %143, label %136
136:
  %137 = or disjoint i64 %135, 4
  %138 = add i64 %137, %95
  %139 = inttoptr i64 %138 to ptr
  %140 = load i32, ptr %139, align 4
  %141 = zext i32 %140 to i64
  %142 = xor i64 %141, -7046029254386353131
  br label %143
143:
  %144 = phi i64 [ %142, %136 ], [ -7046029254386353131, %132 ]
  %145 = add nsw i64 %95, %135
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = icmp ult i32 %147, 2
  br i1 %148, label %165, label %149
149:
  %150 = add nsw i64 %145, 8
  %151 = inttoptr i64 %150 to ptr
  %152 = load i32, ptr %151, align 4
  %153 = zext i32 %152 to i64
  %154 = and i32 %152, 1
  %155 = icmp ne i32 %154, 0
  %156 = and i64 %153, 255
  %157 = icmp eq i64 %156, 10
  %158 = or i1 %155, %157
  br i1 %158, label %165, label %159
159:
  %160 = and i32 %152, 2
  %161 = icmp eq i32 %160, 0
  %162 = select i1 %161, i64 4, i64 254
  %163 = and i64 %162, %153
  %164 = xor i64 %163, -2960836687051489901
  br label %165
165:
  %166 = phi i64 [ -2960836687051489901, %143 ], [ %164, %159 ], [ -2960836687051489902, %149 ]
  %167 = zext i64 %144 to i128
  %168 = zext i64 %166 to i128
  %169 = mul nuw i128 %168, %167
  %170 = lshr i128 %169, 64
  %171 = xor i128 %170, %169
  %172 = trunc i128 %171 to i64
  %173 = and i64 %172, 15
  %174 = add nsw i64 %0, 36348416
  %175 = shl nuw nsw i64 %173, 12
  %176 = add nsw i64 %174, %175
  %177 = add i64 %176, 4092
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = icmp eq i32 %179, 512
  br i1 %180, label %840, label %181
181:
  %182 = add i64 %0, 40
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %186, label %840
186:
  %187 = shl nuw nsw i64 %173, 32
  %188 = or i64 %187, %1
  %189 = xor i64 %188, -7046029254386353131
  %190 = zext i64 %189 to i128
  %191 = mul nuw i128 %190, 15485907386658061765
  %192 = lshr i128 %191, 64
  %193 = xor i128 %192, %191
  %194 = trunc i128 %193 to i64
  %195 = and i64 %194, 32752
  %196 = add nsw i64 %195, %9
  %197 = add i64 %196, 8
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = inttoptr i64 %196 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = and i64 %199, 4294967295
  %203 = icmp ne i64 %201, %188
  %204 = icmp ne i64 %202, 86
  %205 = or i1 %203, %204
  %206 = icmp ult i64 %199, 4294967296
  %207 = or i1 %206, %205
  br i1 %207, label %208, label %214
208:
  %209 = or disjoint i64 %42, 8
  br label %523
210:
  %211 = load i64, ptr %183, align 8
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %213, label %214
213:
  store i64 %188, ptr %200, align 8
  store i64 1108101562454, ptr %198, align 8
  br label %214
214:
  %215 = xor i64 %2, -7046029254386353131
  %216 = zext i64 %215 to i128
  %217 = mul nuw i128 %216, 15485907386658061715
  %218 = lshr i128 %217, 64
  %219 = xor i128 %218, %217
  %220 = trunc i128 %219 to i64
  %221 = and i64 %220, 4294967295
  %222 = mul nuw nsw i64 %221, 1023
  %223 = lshr i64 %222, 32
  %224 = shl nuw nsw i64 %223, 2
  %225 = add i64 %176, %224
  %226 = inttoptr i64 %225 to ptr
  %227 = load i32, ptr %226, align 4
  %228 = zext i32 %227 to i64
  %229 = icmp eq i64 %2, %228
  br i1 %229, label %855, label %230
230:
  %231 = phi i64 [ %516, %513 ], [ %223, %214 ]
  %232 = shl i64 %231, 2
  %233 = add i64 %232, %176
  %234 = inttoptr i64 %233 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = icmp eq i32 %235, 0
  br i1 %236, label %237, label %513
237:
  %238 = load i32, ptr %178, align 4
  %239 = icmp ult i32 %238, 511
  br label %509
240:
  %241 = shl i64 %511, 2
  %242 = add i64 %241, %176
  %243 = inttoptr i64 %242 to ptr
  %244 = load i32, ptr %243, align 4
  %245 = icmp eq i32 %244, 0
  br i1 %245, label %495, label %246
246:
  %247 = load i64, ptr %183, align 8
  store i64 0, ptr %183, align 8
  %248 = zext i32 %244 to i64
  %249 = icmp eq i64 %2, %248
  br i1 %249, label %492, label %250
250:
  %251 = phi i64 [ %420, %453 ], [ 0, %246 ]
  %252 = phi i64 [ %457, %453 ], [ %248, %246 ]
  %253 = phi i64 [ %456, %453 ], [ %2, %246 ]
  %254 = and i64 %252, 1
  %255 = and i64 %254, %253
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %257, label %489
257:
  %258 = icmp ne i64 %254, 0
  %259 = and i64 %252, 255
  %260 = icmp eq i64 %259, 10
  %261 = or i1 %258, %260
  %262 = and i64 %252, 2
  %263 = icmp eq i64 %262, 0
  %264 = select i1 %263, i64 4, i64 255
  %265 = and i64 %264, %252
  %266 = select i1 %261, i64 1, i64 %265
  %267 = and i64 %253, 1
  %268 = icmp ne i64 %267, 0
  %269 = and i64 %253, 255
  %270 = icmp eq i64 %269, 10
  %271 = or i1 %268, %270
  %272 = and i64 %253, 2
  %273 = icmp eq i64 %272, 0
  %274 = select i1 %273, i64 4, i64 255
  %275 = and i64 %274, %253
  %276 = select i1 %271, i64 1, i64 %275
  %277 = icmp ne i64 %266, %276
  %278 = icmp eq i64 %266, 1
  %279 = or i1 %278, %277
  br i1 %279, label %280, label %297
280:
  %281 = icmp eq i64 %266, %276
  %282 = icmp eq i64 %266, 14
  %283 = or i1 %282, %281
  %284 = icmp eq i64 %276, 14
  %285 = or i1 %284, %283
  br i1 %285, label %287, label %286
286:
  store i64 1, ptr %183, align 8
  br label %287
287:
  %288 = phi i64 [ %251, %280 ], [ 1, %286 ]
  br i1 %278, label %294, label %289
289:
  %290 = icmp samesign ult i64 %266, 7
  br i1 %290, label %291, label %294
291:
  %292 = getelementptr inbounds nuw i64, ptr @1, i64 %266
  %293 = load i64, ptr %292, align 8
  br label %294
294:
  %295 = phi i64 [ %293, %291 ], [ 2, %287 ], [ 0, %289 ]
  %296 = icmp samesign ult i64 %276, 7
  br i1 %296, label %458, label %461
297:
  br i1 %263, label %298, label %489
298:
  %299 = phi i64 [ %288, %461 ], [ %251, %297 ]
  %300 = icmp eq i64 %266, 4
  %301 = load i64, ptr %40, align 8
  %302 = shl nuw nsw i64 %252, 1
  br i1 %300, label %305, label %303
303:
  %304 = shl nsw i64 %253, 1
  br label %417
305:
  %306 = add i64 %301, 4
  %307 = add i64 %306, %302
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = shl nsw i64 %253, 1
  %311 = add i64 %306, %310
  %312 = inttoptr i64 %311 to ptr
  %313 = load i32, ptr %312, align 4
  %314 = icmp eq i32 %309, %313
  br i1 %314, label %417, label %315
315:
  %316 = add nsw i64 %301, %302
  %317 = add i64 %316, 4
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = shl nuw nsw i64 %320, 1
  %322 = add nsw i64 %321, %301
  %323 = add i64 %322, 4
  %324 = inttoptr i64 %323 to ptr
  %325 = load i32, ptr %324, align 4
  %326 = add nsw i64 %301, %310
  %327 = add i64 %326, 4
  %328 = inttoptr i64 %327 to ptr
  %329 = load i32, ptr %328, align 4
  %330 = zext i32 %329 to i64
  %331 = shl nuw nsw i64 %330, 1
  %332 = add nsw i64 %331, %301
  %333 = add i64 %332, 4
  %334 = inttoptr i64 %333 to ptr
  %335 = load i32, ptr %334, align 4
  %336 = icmp eq i32 %335, 6
  %337 = icmp eq i32 %325, 6
  %338 = and i1 %337, %336
  br i1 %338, label %417, label %339
339:
  %340 = inttoptr i64 %332 to ptr
  %341 = load i32, ptr %340, align 4
  %342 = icmp ult i32 %341, 2
  br i1 %342, label %377, label %343
343:
  %344 = and i64 %252, 5
  %345 = icmp eq i64 %344, 4
  br i1 %345, label %346, label %360
346:
  %347 = inttoptr i64 %316 to ptr
  %348 = load i32, ptr %347, align 4
  %349 = and i32 %348, 1
  %350 = icmp eq i32 %349, 0
  br i1 %350, label %360, label %351
351:
  %352 = xor i32 %348, %341
  %353 = icmp ult i32 %352, 2
  br i1 %353, label %354, label %377
354:
  %355 = add nsw i64 %332, 8
  %356 = inttoptr i64 %355 to ptr
  %357 = load i32, ptr %356, align 4
  %358 = and i32 %357, 1
  %359 = icmp eq i32 %358, 0
  br i1 %359, label %415, label %377
360:
  %361 = add nsw i64 %322, 8
  %362 = inttoptr i64 %361 to ptr
  %363 = load i32, ptr %362, align 4
  %364 = zext i32 %363 to i64
  %365 = and i32 %363, 1
  %366 = icmp ne i32 %365, 0
  %367 = and i64 %364, 255
  %368 = icmp eq i64 %367, 10
  %369 = or i1 %366, %368
  br i1 %369, label %377, label %370
370:
  %371 = and i32 %363, 2
  %372 = icmp eq i32 %371, 0
  %373 = select i1 %372, i64 4, i64 254
  %374 = and i64 %373, %364
  %375 = icmp ne i64 %374, 6
  %376 = or i1 %336, %375
  br i1 %376, label %377, label %415
377:
  %378 = inttoptr i64 %322 to ptr
  %379 = load i32, ptr %378, align 4
  %380 = icmp ult i32 %379, 2
  br i1 %380, label %417, label %381
381:
  %382 = and i64 %253, 7
  %383 = icmp eq i64 %382, 4
  br i1 %383, label %384, label %398
384:
  %385 = inttoptr i64 %326 to ptr
  %386 = load i32, ptr %385, align 4
  %387 = and i32 %386, 1
  %388 = icmp eq i32 %387, 0
  br i1 %388, label %398, label %389
389:
  %390 = xor i32 %386, %379
  %391 = icmp ult i32 %390, 2
  br i1 %391, label %392, label %417
392:
  %393 = add nsw i64 %322, 8
  %394 = inttoptr i64 %393 to ptr
  %395 = load i32, ptr %394, align 4
  %396 = and i32 %395, 1
  %397 = icmp eq i32 %396, 0
  br i1 %397, label %415, label %417
398:
  %399 = add nsw i64 %332, 8
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = zext i32 %401 to i64
  %403 = and i32 %401, 1
  %404 = icmp ne i32 %403, 0
  %405 = and i64 %402, 255
  %406 = icmp eq i64 %405, 10
  %407 = or i1 %404, %406
  br i1 %407, label %417, label %408
408:
  %409 = and i32 %401, 2
  %410 = icmp eq i32 %409, 0
  %411 = select i1 %410, i64 4, i64 254
  %412 = and i64 %411, %402
  %413 = icmp eq i64 %412, 6
  br i1 %413, label %414, label %417
414:
  br i1 %337, label %417, label %415
415:
  store i64 1, ptr %183, align 8
  %416 = load i64, ptr %40, align 8
  br label %417
417:
  %418 = phi i64 [ %304, %303 ], [ %310, %398 ], [ %310, %408 ], [ %310, %377 ], [ %310, %389 ], [ %310, %315 ], [ %310, %414 ], [ %310, %415 ], [ %310, %305 ], [ %310, %392 ]
  %419 = phi i64 [ %301, %303 ], [ %301, %398 ], [ %301, %408 ], [ %301, %377 ], [ %301, %389 ], [ %301, %315 ], [ %301, %414 ], [ %416, %415 ], [ %301, %305 ], [ %301, %392 ]
  %420 = phi i64 [ %299, %303 ], [ %299, %398 ], [ %299, %408 ], [ %299, %377 ], [ %299, %389 ], [ %299, %315 ], [ %299, %414 ], [ 1, %415 ], [ %299, %305 ], [ %299, %392 ]
  %421 = phi i1 [ false, %303 ], [ true, %398 ], [ true, %408 ], [ true, %377 ], [ true, %389 ], [ true, %315 ], [ true, %414 ], [ true, %415 ], [ false, %305 ], [ true, %392 ]
  %422 = add nsw i64 %419, %302
  %423 = inttoptr i64 %422 to ptr
  %424 = load i32, ptr %423, align 4
  %425 = lshr i32 %424, 1
  %426 = zext nneg i32 %425 to i64
  %427 = add nsw i64 %419, %418
  %428 = inttoptr i64 %427 to ptr
  %429 = load i32, ptr %428, align 4
  %430 = lshr i32 %429, 1
  %431 = icmp eq i32 %425, %430
  br i1 %431, label %432, label %489
432:
  br i1 %421, label %433, label %441
433:
  %434 = add i64 %422, 4
  %435 = inttoptr i64 %434 to ptr
  %436 = load i32, ptr %435, align 4
  %437 = add i64 %427, 4
  %438 = inttoptr i64 %437 to ptr
  %439 = load i32, ptr %438, align 4
  %440 = icmp eq i32 %439, %436
  br i1 %440, label %489, label %453
441:
  %442 = add nsw i64 %422, 8
  %443 = add nsw i64 %427, 8
  br label %467
444:
  %445 = shl i64 %487, 2
  %446 = add i64 %445, %442
  %447 = inttoptr i64 %446 to ptr
  %448 = load i32, ptr %447, align 4
  %449 = add i64 %445, %443
  %450 = inttoptr i64 %449 to ptr
  %451 = load i32, ptr %450, align 4
  %452 = icmp eq i32 %448, %451
  br i1 %452, label %489, label %453
453:
  %454 = phi i32 [ %448, %444 ], [ %436, %433 ]
  %455 = phi i32 [ %451, %444 ], [ %439, %433 ]
  %456 = zext i32 %455 to i64
  %457 = zext i32 %454 to i64
  br label %250
458:
  %459 = getelementptr inbounds nuw i64, ptr @2, i64 %276
  %460 = load i64, ptr %459, align 8
  br label %461
461:
  %462 = phi i64 [ 0, %294 ], [ %460, %458 ]
  %463 = icmp eq i64 %295, %462
  %464 = xor i1 %278, true
  %465 = and i1 %463, %464
  %466 = and i1 %263, %465
  br i1 %466, label %298, label %489
467:
  %468 = phi i64 [ 0, %441 ], [ %484, %483 ]
  %469 = shl nsw i64 %468, 2
  %470 = add nsw i64 %469, %442
  %471 = add nsw i64 %469, %443
  %472 = inttoptr i64 %470 to ptr
  %473 = load <8 x i32>, ptr %472, align 4
  %474 = inttoptr i64 %471 to ptr
  %475 = load <8 x i32>, ptr %474, align 4
  %476 = icmp ne <8 x i32> %473, %475
  %477 = bitcast <8 x i1> %476 to i8
  %478 = icmp eq i8 %477, 0
  br i1 %478, label %483, label %479
479:
  %480 = tail call i8 @llvm.cttz.i8(i8 %477, i1 true)
  %481 = zext nneg i8 %480 to i64
  %482 = or disjoint i64 %468, %481
  br label %486
483:
  %484 = add nuw nsw i64 %468, 8
  %485 = icmp samesign ult i64 %484, %426
  br i1 %485, label %467, label %486
486:
  %487 = phi i64 [ %482, %479 ], [ %484, %483 ]
  %488 = icmp slt i64 %487, %426
  br i1 %488, label %444, label %489
489:
  %490 = phi i64 [ %420, %433 ], [ %251, %250 ], [ %251, %297 ], [ %420, %417 ], [ %420, %486 ], [ %420, %444 ], [ %288, %461 ]
  %491 = icmp eq i64 %490, 0
  br label %492
492:
  %493 = phi i1 [ true, %246 ], [ %491, %489 ]
  store i64 %247, ptr %183, align 8
  %494 = icmp eq i64 %512, 1023
  br i1 %494, label %504, label %497
495:
  %496 = icmp eq i64 %512, 1023
  br i1 %496, label %499, label %497
497:
  %498 = phi i1 [ %493, %492 ], [ false, %502 ], [ true, %495 ]
  br label %509
499:
  %500 = add i32 %238, 1
  store i32 %500, ptr %178, align 4
  %501 = trunc i64 %2 to i32
  store i32 %501, ptr %234, align 4
  br label %855
502:
  %503 = icmp eq i64 %512, 1023
  br i1 %503, label %838, label %497
504:
  %505 = add i32 %238, 1
  %506 = select i1 %493, i32 %505, i32 512
  store i32 %506, ptr %178, align 4
  %507 = trunc i64 %2 to i32
  %508 = select i1 %493, i32 %507, i32 0
  store i32 %508, ptr %234, align 4
  br i1 %493, label %855, label %840
509:
  %510 = phi i1 [ %239, %237 ], [ %498, %497 ]
  %511 = phi i64 [ 0, %237 ], [ %512, %497 ]
  %512 = add nuw nsw i64 %511, 1
  br i1 %510, label %240, label %502
513:
  %514 = icmp eq i64 %231, 0
  %515 = add nsw i64 %231, -1
  %516 = select i1 %514, i64 1022, i64 %515
  %517 = shl i64 %516, 2
  %518 = add i64 %517, %176
  %519 = inttoptr i64 %518 to ptr
  %520 = load i32, ptr %519, align 4
  %521 = zext i32 %520 to i64
  %522 = icmp eq i64 %2, %521
  br i1 %522, label %855, label %230
523:
  %524 = phi i64 [ 0, %208 ], [ %525, %823 ]
  %525 = add nuw nsw i64 %524, 1
  %526 = shl i64 %524, 2
  %527 = load i64, ptr %40, align 8
  %528 = add i64 %209, %526
  %529 = add i64 %528, %527
  %530 = inttoptr i64 %529 to ptr
  %531 = load i32, ptr %530, align 4
  %532 = zext i32 %531 to i64
  %533 = xor i64 %532, -7046029254386353131
  %534 = zext i64 %533 to i128
  %535 = mul nuw i128 %534, 15485907386658061715
  %536 = lshr i128 %535, 64
  %537 = xor i128 %536, %535
  %538 = trunc i128 %537 to i64
  %539 = and i64 %538, 4294967295
  %540 = mul nuw nsw i64 %539, 1023
  %541 = lshr i64 %540, 32
  %542 = shl nuw nsw i64 %541, 2
  %543 = add i64 %542, %176
  %544 = inttoptr i64 %543 to ptr
  %545 = load i32, ptr %544, align 4
  %546 = icmp eq i32 %545, %531
  br i1 %546, label %823, label %547
547:
  %548 = phi i64 [ %832, %829 ], [ %541, %523 ]
  %549 = shl i64 %548, 2
  %550 = add i64 %549, %176
  %551 = inttoptr i64 %550 to ptr
  %552 = load i32, ptr %551, align 4
  %553 = icmp eq i32 %552, 0
  br i1 %553, label %554, label %829
554:
  %555 = load i32, ptr %178, align 4
  %556 = icmp ult i32 %555, 511
  br label %825
557:
  %558 = shl i64 %827, 2
  %559 = add i64 %558, %176
  %560 = inttoptr i64 %559 to ptr
  %561 = load i32, ptr %560, align 4
  %562 = icmp eq i32 %561, 0
  br i1 %562, label %811, label %563
563:
  %564 = load i64, ptr %183, align 8
  store i64 0, ptr %183, align 8
  %565 = icmp eq i32 %531, %561
  br i1 %565, label %808, label %566
566:
  %567 = phi i64 [ %737, %770 ], [ 0, %563 ]
  %568 = phi i64 [ %773, %770 ], [ %532, %563 ]
  %569 = phi i32 [ %772, %770 ], [ %561, %563 ]
  %570 = zext i32 %569 to i64
  %571 = and i64 %568, 1
  %572 = and i64 %571, %570
  %573 = icmp eq i64 %572, 0
  br i1 %573, label %574, label %805
574:
  %575 = and i64 %570, 1
  %576 = icmp ne i64 %575, 0
  %577 = and i64 %570, 255
  %578 = icmp eq i64 %577, 10
  %579 = or i1 %576, %578
  %580 = and i64 %570, 2
  %581 = icmp eq i64 %580, 0
  %582 = select i1 %581, i64 4, i64 255
  %583 = and i64 %582, %570
  %584 = select i1 %579, i64 1, i64 %583
  %585 = icmp ne i64 %571, 0
  %586 = and i64 %568, 255
  %587 = icmp eq i64 %586, 10
  %588 = or i1 %585, %587
  %589 = and i64 %568, 2
  %590 = icmp eq i64 %589, 0
  %591 = select i1 %590, i64 4, i64 255
  %592 = and i64 %591, %568
  %593 = select i1 %588, i64 1, i64 %592
  %594 = icmp ne i64 %584, %593
  %595 = icmp eq i64 %584, 1
  %596 = or i1 %594, %595
  br i1 %596, label %597, label %614
597:
  %598 = icmp eq i64 %584, %593
  %599 = icmp eq i64 %584, 14
  %600 = or i1 %598, %599
  %601 = icmp eq i64 %593, 14
  %602 = or i1 %601, %600
  br i1 %602, label %604, label %603
603:
  store i64 1, ptr %183, align 8
  br label %604
604:
  %605 = phi i64 [ %567, %597 ], [ 1, %603 ]
  br i1 %595, label %611, label %606
606:
  %607 = icmp samesign ult i64 %584, 7
  br i1 %607, label %608, label %611
608:
  %609 = getelementptr inbounds nuw i64, ptr @1, i64 %584
  %610 = load i64, ptr %609, align 8
  br label %611
611:
  %612 = phi i64 [ %610, %608 ], [ 2, %604 ], [ 0, %606 ]
  %613 = icmp samesign ult i64 %593, 7
  br i1 %613, label %774, label %777
614:
  br i1 %581, label %615, label %805
615:
  %616 = phi i64 [ %605, %777 ], [ %567, %614 ]
  %617 = icmp eq i64 %584, 4
  %618 = load i64, ptr %40, align 8
  %619 = shl nuw nsw i64 %570, 1
  br i1 %617, label %622, label %620
620:
  %621 = shl nuw nsw i64 %568, 1
  br label %734
622:
  %623 = add i64 %618, 4
  %624 = add i64 %623, %619
  %625 = inttoptr i64 %624 to ptr
  %626 = load i32, ptr %625, align 4
  %627 = shl nuw nsw i64 %568, 1
  %628 = add i64 %623, %627
  %629 = inttoptr i64 %628 to ptr
  %630 = load i32, ptr %629, align 4
  %631 = icmp eq i32 %626, %630
  br i1 %631, label %734, label %632
632:
  %633 = add nsw i64 %618, %619
  %634 = add i64 %633, 4
  %635 = inttoptr i64 %634 to ptr
  %636 = load i32, ptr %635, align 4
  %637 = zext i32 %636 to i64
  %638 = shl nuw nsw i64 %637, 1
  %639 = add nsw i64 %638, %618
  %640 = add i64 %639, 4
  %641 = inttoptr i64 %640 to ptr
  %642 = load i32, ptr %641, align 4
  %643 = add nsw i64 %618, %627
  %644 = add i64 %643, 4
  %645 = inttoptr i64 %644 to ptr
  %646 = load i32, ptr %645, align 4
  %647 = zext i32 %646 to i64
  %648 = shl nuw nsw i64 %647, 1
  %649 = add nsw i64 %648, %618
  %650 = add i64 %649, 4
  %651 = inttoptr i64 %650 to ptr
  %652 = load i32, ptr %651, align 4
  %653 = icmp eq i32 %652, 6
  %654 = icmp eq i32 %642, 6
  %655 = and i1 %654, %653
  br i1 %655, label %734, label %656
656:
  %657 = inttoptr i64 %649 to ptr
  %658 = load i32, ptr %657, align 4
  %659 = icmp ult i32 %658, 2
  br i1 %659, label %694, label %660
660:
  %661 = and i64 %570, 5
  %662 = icmp eq i64 %661, 4
  br i1 %662, label %663, label %677
663:
  %664 = inttoptr i64 %633 to ptr
  %665 = load i32, ptr %664, align 4
  %666 = and i32 %665, 1
  %667 = icmp eq i32 %666, 0
  br i1 %667, label %677, label %668
668:
  %669 = xor i32 %665, %658
  %670 = icmp ult i32 %669, 2
  br i1 %670, label %671, label %694
671:
  %672 = add nsw i64 %649, 8
  %673 = inttoptr i64 %672 to ptr
  %674 = load i32, ptr %673, align 4
  %675 = and i32 %674, 1
  %676 = icmp eq i32 %675, 0
  br i1 %676, label %732, label %694
677:
  %678 = add nsw i64 %639, 8
  %679 = inttoptr i64 %678 to ptr
  %680 = load i32, ptr %679, align 4
  %681 = zext i32 %680 to i64
  %682 = and i32 %680, 1
  %683 = icmp ne i32 %682, 0
  %684 = and i64 %681, 255
  %685 = icmp eq i64 %684, 10
  %686 = or i1 %683, %685
  br i1 %686, label %694, label %687
687:
  %688 = and i32 %680, 2
  %689 = icmp eq i32 %688, 0
  %690 = select i1 %689, i64 4, i64 254
  %691 = and i64 %690, %681
  %692 = icmp ne i64 %691, 6
  %693 = or i1 %653, %692
  br i1 %693, label %694, label %732
694:
  %695 = inttoptr i64 %639 to ptr
  %696 = load i32, ptr %695, align 4
  %697 = icmp ult i32 %696, 2
  br i1 %697, label %734, label %698
698:
  %699 = and i64 %568, 7
  %700 = icmp eq i64 %699, 4
  br i1 %700, label %701, label %715
701:
  %702 = inttoptr i64 %643 to ptr
  %703 = load i32, ptr %702, align 4
  %704 = and i32 %703, 1
  %705 = icmp eq i32 %704, 0
  br i1 %705, label %715, label %706
706:
  %707 = xor i32 %703, %696
  %708 = icmp ult i32 %707, 2
  br i1 %708, label %709, label %734
709:
  %710 = add nsw i64 %639, 8
  %711 = inttoptr i64 %710 to ptr
  %712 = load i32, ptr %711, align 4
  %713 = and i32 %712, 1
  %714 = icmp eq i32 %713, 0
  br i1 %714, label %732, label %734
715:
  %716 = add nsw i64 %649, 8
  %717 = inttoptr i64 %716 to ptr
  %718 = load i32, ptr %717, align 4
  %719 = zext i32 %718 to i64
  %720 = and i32 %718, 1
  %721 = icmp ne i32 %720, 0
  %722 = and i64 %719, 255
  %723 = icmp eq i64 %722, 10
  %724 = or i1 %721, %723
  br i1 %724, label %734, label %725
725:
  %726 = and i32 %718, 2
  %727 = icmp eq i32 %726, 0
  %728 = select i1 %727, i64 4, i64 254
  %729 = and i64 %728, %719
  %730 = icmp eq i64 %729, 6
  br i1 %730, label %731, label %734
731:
  br i1 %654, label %734, label %732
732:
  store i64 1, ptr %183, align 8
  %733 = load i64, ptr %40, align 8
  br label %734
734:
  %735 = phi i64 [ %621, %620 ], [ %627, %715 ], [ %627, %725 ], [ %627, %694 ], [ %627, %706 ], [ %627, %632 ], [ %627, %731 ], [ %627, %732 ], [ %627, %622 ], [ %627, %709 ]
  %736 = phi i64 [ %618, %620 ], [ %618, %715 ], [ %618, %725 ], [ %618, %694 ], [ %618, %706 ], [ %618, %632 ], [ %618, %731 ], [ %733, %732 ], [ %618, %622 ], [ %618, %709 ]
  %737 = phi i64 [ %616, %620 ], [ %616, %715 ], [ %616, %725 ], [ %616, %694 ], [ %616, %706 ], [ %616, %632 ], [ %616, %731 ], [ 1, %732 ], [ %616, %622 ], [ %616, %709 ]
  %738 = phi i1 [ false, %620 ], [ true, %715 ], [ true, %725 ], [ true, %694 ], [ true, %706 ], [ true, %632 ], [ true, %731 ], [ true, %732 ], [ false, %622 ], [ true, %709 ]
  %739 = add nsw i64 %736, %619
  %740 = inttoptr i64 %739 to ptr
  %741 = load i32, ptr %740, align 4
  %742 = lshr i32 %741, 1
  %743 = zext nneg i32 %742 to i64
  %744 = add nsw i64 %736, %735
  %745 = inttoptr i64 %744 to ptr
  %746 = load i32, ptr %745, align 4
  %747 = lshr i32 %746, 1
  %748 = icmp eq i32 %742, %747
  br i1 %748, label %749, label %805
749:
  br i1 %738, label %750, label %758
750:
  %751 = add i64 %739, 4
  %752 = inttoptr i64 %751 to ptr
  %753 = load i32, ptr %752, align 4
  %754 = add i64 %744, 4
  %755 = inttoptr i64 %754 to ptr
  %756 = load i32, ptr %755, align 4
  %757 = icmp eq i32 %756, %753
  br i1 %757, label %805, label %770
758:
  %759 = add nsw i64 %739, 8
  %760 = add nsw i64 %744, 8
  br label %783
761:
  %762 = shl i64 %803, 2
  %763 = add i64 %762, %759
  %764 = inttoptr i64 %763 to ptr
  %765 = load i32, ptr %764, align 4
  %766 = add i64 %762, %760
  %767 = inttoptr i64 %766 to ptr
  %768 = load i32, ptr %767, align 4
  %769 = icmp eq i32 %765, %768
  br i1 %769, label %805, label %770
770:
  %771 = phi i32 [ %768, %761 ], [ %756, %750 ]
  %772 = phi i32 [ %765, %761 ], [ %753, %750 ]
  %773 = zext i32 %771 to i64
  br label %566
774:
  %775 = getelementptr inbounds nuw i64, ptr @2, i64 %593
  %776 = load i64, ptr %775, align 8
  br label %777
777:
  %778 = phi i64 [ 0, %611 ], [ %776, %774 ]
  %779 = icmp eq i64 %612, %778
  %780 = xor i1 %595, true
  %781 = and i1 %779, %780
  %782 = and i1 %581, %781
  br i1 %782, label %615, label %805
783:
  %784 = phi i64 [ 0, %758 ], [ %800, %799 ]
  %785 = shl nsw i64 %784, 2
  %786 = add nsw i64 %785, %759
  %787 = add nsw i64 %785, %760
  %788 = inttoptr i64 %786 to ptr
  %789 = load <8 x i32>, ptr %788, align 4
  %790 = inttoptr i64 %787 to ptr
  %791 = load <8 x i32>, ptr %790, align 4
  %792 = icmp ne <8 x i32> %789, %791
  %793 = bitcast <8 x i1> %792 to i8
  %794 = icmp eq i8 %793, 0
  br i1 %794, label %799, label %795
795:
  %796 = tail call i8 @llvm.cttz.i8(i8 %793, i1 true)
  %797 = zext nneg i8 %796 to i64
  %798 = or disjoint i64 %784, %797
  br label %802
799:
  %800 = add nuw nsw i64 %784, 8
  %801 = icmp samesign ult i64 %800, %743
  br i1 %801, label %783, label %802
802:
  %803 = phi i64 [ %798, %795 ], [ %800, %799 ]
  %804 = icmp slt i64 %803, %743
  br i1 %804, label %761, label %805
805:
  %806 = phi i64 [ %737, %750 ], [ %567, %566 ], [ %567, %614 ], [ %737, %734 ], [ %737, %802 ], [ %737, %761 ], [ %605, %777 ]
  %807 = icmp eq i64 %806, 0
  br label %808
808:
  %809 = phi i1 [ true, %563 ], [ %807, %805 ]
  store i64 %564, ptr %183, align 8
  %810 = icmp eq i64 %828, 1023
  br i1 %810, label %819, label %813
811:
  %812 = icmp eq i64 %828, 1023
  br i1 %812, label %815, label %813
813:
  %814 = phi i1 [ %809, %808 ], [ false, %817 ], [ true, %811 ]
  br label %825
815:
  %816 = add i32 %555, 1
  store i32 %816, ptr %178, align 4
  store i32 %531, ptr %551, align 4
  br label %823
817:
  %818 = icmp eq i64 %828, 1023
  br i1 %818, label %838, label %813
819:
  %820 = add i32 %555, 1
  %821 = select i1 %809, i32 %820, i32 512
  store i32 %821, ptr %178, align 4
  %822 = select i1 %809, i32 %531, i32 0
  store i32 %822, ptr %551, align 4
  br i1 %809, label %823, label %840
823:
  %824 = icmp eq i64 %525, %130
  br i1 %824, label %210, label %523
825:
  %826 = phi i1 [ %556, %554 ], [ %814, %813 ]
  %827 = phi i64 [ 0, %554 ], [ %828, %813 ]
  %828 = add nuw nsw i64 %827, 1
  br i1 %826, label %557, label %817
829:
  %830 = icmp eq i64 %548, 0
  %831 = add nsw i64 %548, -1
  %832 = select i1 %830, i64 1022, i64 %831
  %833 = shl i64 %832, 2
  %834 = add i64 %833, %176
  %835 = inttoptr i64 %834 to ptr
  %836 = load i32, ptr %835, align 4
  %837 = icmp eq i32 %836, %531
  br i1 %837, label %823, label %547
838:
  %839 = phi ptr [ %234, %502 ], [ %551, %817 ]
  store i32 512, ptr %178, align 4
  store i32 0, ptr %839, align 4
  br label %840
840:
  %841 = load i64, ptr %40, align 8
  %842 = or disjoint i64 %42, 8
  %843 = add i64 %842, %841
  call fastcc void @4(ptr %5, i64 %0, i64 %843, i64 %130, i64 %2)
  br label %855
844:
  %845 = phi i64 [ %41, %89 ], [ %85, %92 ]
  %846 = phi i64 [ %87, %89 ], [ %74, %92 ]
  %847 = or disjoint i64 %42, 8
  %848 = add i64 %845, %847
  %849 = add i64 %0, 48
  %850 = inttoptr i64 %849 to ptr
  %851 = load i64, ptr %850, align 8
  %852 = add nuw nsw i64 %846, 7
  %853 = lshr i64 %852, 3
  %854 = icmp eq i64 %853, 0
  br i1 %854, label %863, label %882
855:
  %856 = add i64 %0, 40
  %857 = inttoptr i64 %856 to ptr
  %858 = load i64, ptr %857, align 8
  %859 = icmp eq i64 %858, 0
  br i1 %859, label %860, label %917
860:
  store i64 %8, ptr %21, align 8
  %861 = shl i64 %1, 32
  %862 = or disjoint i64 %861, 26
  store i64 %862, ptr %19, align 8
  br label %917
863:
  %864 = shl i64 %846, 2
  %865 = add nsw i64 %851, %864
  store i64 %865, ptr %850, align 8
  %866 = load i64, ptr %40, align 8
  %867 = add nsw i64 %866, %42
  %868 = inttoptr i64 %867 to ptr
  %869 = load i32, ptr %868, align 4
  %870 = lshr i32 %869, 1
  %871 = zext nneg i32 %870 to i64
  %872 = xor i64 %846, -1
  %873 = add nsw i64 %871, %872
  %874 = add nuw i64 %873, 7
  %875 = lshr i64 %874, 3
  %876 = icmp slt i64 %873, 1
  %877 = icmp eq i64 %875, 0
  %878 = select i1 %876, i1 true, i1 %877
  br i1 %878, label %894, label %879
879:
  %880 = add i64 %848, 4
  %881 = add i64 %880, %864
  br label %902
882:
  %883 = phi i64 [ %885, %882 ], [ %853, %844 ]
  %884 = phi i64 [ %886, %882 ], [ 0, %844 ]
  %885 = add nsw i64 %883, -1
  %886 = add nuw i64 %884, 8
  %887 = shl nsw i64 %884, 2
  %888 = add nsw i64 %887, %848
  %889 = add nsw i64 %887, %851
  %890 = inttoptr i64 %888 to ptr
  %891 = load <8 x i32>, ptr %890, align 4
  %892 = inttoptr i64 %889 to ptr
  store <8 x i32> %891, ptr %892, align 4
  %893 = icmp samesign ugt i64 %883, 1
  br i1 %893, label %882, label %863
894:
  %895 = shl nsw i64 %873, 2
  %896 = add nsw i64 %895, %865
  store i64 %896, ptr %850, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @8(ptr %6, i64 %0, i64 %851, i64 0)
  %897 = load i64, ptr %6, align 8
  %898 = add i64 %0, 40
  %899 = inttoptr i64 %898 to ptr
  %900 = load i64, ptr %899, align 8
  %901 = icmp eq i64 %900, 0
  br i1 %901, label %914, label %917
902:
  %903 = phi i64 [ %906, %902 ], [ 0, %879 ]
  %904 = phi i64 [ %905, %902 ], [ %875, %879 ]
  %905 = add nsw i64 %904, -1
  %906 = add nuw i64 %903, 8
  %907 = shl nsw i64 %903, 2
  %908 = add nsw i64 %881, %907
  %909 = add nsw i64 %907, %865
  %910 = inttoptr i64 %908 to ptr
  %911 = load <8 x i32>, ptr %910, align 4
  %912 = inttoptr i64 %909 to ptr
  store <8 x i32> %911, ptr %912, align 4
  %913 = icmp samesign ugt i64 %904, 1
  br i1 %913, label %902, label %894
914:
  store i64 %8, ptr %21, align 8
  %915 = shl i64 %897, 32
  %916 = or disjoint i64 %915, 26
  store i64 %916, ptr %19, align 8
  br label %917
917:
  %918 = phi i64 [ %1, %860 ], [ %27, %3 ], [ 0, %33 ], [ %1, %855 ], [ %897, %894 ], [ %897, %914 ]
  ret i64 %918
}
define internal fastcc void @12(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @7(ptr %6, i64 %1, i64 %81, i64 %85, i64 %86, i64 %90, i64 %80)
  %91 = load i64, ptr %6, align 8
  %92 = sub nsw i64 %91, %80
  %93 = ashr i64 %92, 2
  store i64 0, ptr %7, align 8
  call fastcc void @6(ptr %7, i64 %1, i64 %80, i64 %80, i64 %93)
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
  call fastcc void @11(ptr %5, i64 %1, i64 %32, i64 %105)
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
  call fastcc void @12(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define internal fastcc void @13(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = alloca i64, align 8
  store i64 0, ptr %8, align 8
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
  %35 = phi i64 [ %31, %5 ], [ 0, %40 ], [ %814, %812 ], [ %814, %871 ]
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
  br label %812
61:
  %62 = zext nneg i32 %56 to i64
  %63 = add i64 %51, 8
  %64 = shl nsw i64 %3, 1
  %65 = add i64 %1, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = add nsw i64 %1, 36348416
  %68 = add nsw i64 %1, 35914240
  %69 = add i64 %64, 8
  %70 = icmp eq i64 %4, 34
  br label %817
71:
  %72 = load i64, ptr %50, align 8
  %73 = add nsw i64 %72, %64
  %74 = add i64 %73, 4
  %75 = inttoptr i64 %74 to ptr
  %76 = load i32, ptr %75, align 4
  %77 = zext i32 %76 to i64
  %78 = and i32 %825, 1
  %79 = icmp ne i32 %78, 0
  %80 = and i64 %826, 255
  %81 = icmp eq i64 %80, 10
  %82 = or i1 %79, %81
  %83 = and i32 %825, 2
  %84 = icmp eq i32 %83, 0
  %85 = select i1 %84, i64 4, i64 255
  %86 = and i64 %85, %826
  %87 = select i1 %82, i64 1, i64 %86
  %88 = icmp eq i64 %87, %77
  %89 = icmp eq i32 %76, 14
  %90 = or i1 %89, %88
  %91 = icmp eq i64 %87, 14
  %92 = or i1 %91, %90
  br i1 %92, label %96, label %93
93:
  %94 = load i64, ptr %66, align 8
  %95 = or i64 %94, 1
  store i64 %95, ptr %66, align 8
  br label %804
96:
  %97 = and i64 %826, 3
  %98 = icmp eq i64 %97, 0
  br i1 %98, label %99, label %804
99:
  %100 = inttoptr i64 %73 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = icmp ult i32 %101, 2
  br i1 %102, label %804, label %103
103:
  store i64 0, ptr %7, align 8
  %104 = lshr i32 %101, 1
  %105 = zext nneg i32 %104 to i64
  %106 = icmp ugt i32 %101, 257
  br i1 %106, label %801, label %107
107:
  %108 = and i32 %825, 4
  %109 = icmp eq i32 %108, 0
  %110 = shl nuw nsw i64 %826, 1
  br i1 %109, label %118, label %111
111:
  %112 = or disjoint i64 %110, 4
  %113 = add i64 %112, %72
  %114 = inttoptr i64 %113 to ptr
  %115 = load i32, ptr %114, align 4
  %116 = zext i32 %115 to i64
  %117 = xor i64 %116, -7046029254386353131
  br label %118
118:
  %119 = phi i64 [ %117, %111 ], [ -7046029254386353131, %107 ]
  %120 = add nsw i64 %72, %110
  %121 = inttoptr i64 %120 to ptr
  %122 = load i32, ptr %121, align 4
  %123 = icmp ult i32 %122, 2
  br i1 %123, label %140, label %124
124:
  %125 = add nsw i64 %120, 8
  %126 = inttoptr i64 %125 to ptr
  %127 = load i32, ptr %126, align 4
  %128 = zext i32 %127 to i64
  %129 = and i32 %127, 1
  %130 = icmp ne i32 %129, 0
  %131 = and i64 %128, 255
  %132 = icmp eq i64 %131, 10
  %133 = or i1 %130, %132
  br i1 %133, label %140, label %134
134:
  %135 = and i32 %127, 2
  %136 = icmp eq i32 %135, 0
  %137 = select i1 %136, i64 4, i64 254
  %138 = and i64 %137, %128
  %139 = xor i64 %138, -2960836687051489901
  br label %140
140:
  %141 = phi i64 [ -2960836687051489901, %118 ], [ %139, %134 ], [ -2960836687051489902, %124 ]
  %142 = zext i64 %119 to i128
  %143 = zext i64 %141 to i128
  %144 = mul nuw i128 %143, %142
  %145 = lshr i128 %144, 64
  %146 = xor i128 %145, %144
  %147 = trunc i128 %146 to i64
  %148 = and i64 %147, 15
  %149 = shl nuw nsw i64 %148, 12
  %150 = add nsw i64 %67, %149
  %151 = add i64 %150, 4092
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = icmp eq i32 %153, 512
  br i1 %154, label %801, label %155
155:
  %156 = load i64, ptr %66, align 8
  %157 = icmp eq i64 %156, 0
  br i1 %157, label %158, label %801
158:
  %159 = shl nuw nsw i64 %148, 32
  %160 = or i64 %159, %3
  %161 = xor i64 %160, -7046029254386353131
  %162 = zext i64 %161 to i128
  %163 = mul nuw i128 %162, 15485907386658061765
  %164 = lshr i128 %163, 64
  %165 = xor i128 %164, %163
  %166 = trunc i128 %165 to i64
  %167 = and i64 %166, 32752
  %168 = add nsw i64 %68, %167
  %169 = add i64 %168, 8
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = inttoptr i64 %168 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = and i64 %171, 4294967295
  %175 = icmp ne i64 %173, %160
  %176 = icmp ne i64 %174, 86
  %177 = or i1 %175, %176
  %178 = icmp ult i64 %171, 4294967296
  %179 = or i1 %178, %177
  br i1 %179, label %486, label %184
180:
  %181 = load i64, ptr %66, align 8
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %183, label %184
183:
  store i64 %160, ptr %172, align 8
  store i64 1108101562454, ptr %170, align 8
  br label %184
184:
  %185 = xor i64 %826, -7046029254386353131
  %186 = zext i64 %185 to i128
  %187 = mul nuw i128 %186, 15485907386658061715
  %188 = lshr i128 %187, 64
  %189 = xor i128 %188, %187
  %190 = trunc i128 %189 to i64
  %191 = and i64 %190, 4294967295
  %192 = mul nuw nsw i64 %191, 1023
  %193 = lshr i64 %192, 32
  %194 = shl nuw nsw i64 %193, 2
  %195 = add i64 %150, %194
  %196 = inttoptr i64 %195 to ptr
  %197 = load i32, ptr %196, align 4
  %198 = icmp eq i32 %197, %825
  br i1 %198, label %805, label %199
199:
  %200 = phi i64 [ %480, %477 ], [ %193, %184 ]
  %201 = shl i64 %200, 2
  %202 = add i64 %201, %150
  %203 = inttoptr i64 %202 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = icmp eq i32 %204, 0
  br i1 %205, label %206, label %477
206:
  %207 = load i32, ptr %152, align 4
  %208 = icmp ult i32 %207, 511
  br label %473
209:
  %210 = shl i64 %475, 2
  %211 = add i64 %210, %150
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = icmp eq i32 %213, 0
  br i1 %214, label %462, label %215
215:
  %216 = load i64, ptr %66, align 8
  store i64 0, ptr %66, align 8
  %217 = icmp eq i32 %825, %213
  br i1 %217, label %460, label %218
218:
  %219 = phi i64 [ %389, %422 ], [ 0, %215 ]
  %220 = phi i32 [ %423, %422 ], [ %213, %215 ]
  %221 = phi i64 [ %425, %422 ], [ %826, %215 ]
  %222 = zext i32 %220 to i64
  %223 = and i64 %222, 1
  %224 = and i64 %223, %221
  %225 = icmp eq i64 %224, 0
  br i1 %225, label %226, label %457
226:
  %227 = icmp ne i64 %223, 0
  %228 = and i64 %222, 255
  %229 = icmp eq i64 %228, 10
  %230 = or i1 %227, %229
  %231 = and i64 %222, 2
  %232 = icmp eq i64 %231, 0
  %233 = select i1 %232, i64 4, i64 255
  %234 = and i64 %233, %222
  %235 = select i1 %230, i64 1, i64 %234
  %236 = and i64 %221, 1
  %237 = icmp ne i64 %236, 0
  %238 = and i64 %221, 255
  %239 = icmp eq i64 %238, 10
  %240 = or i1 %237, %239
  %241 = and i64 %221, 2
  %242 = icmp eq i64 %241, 0
  %243 = select i1 %242, i64 4, i64 255
  %244 = and i64 %243, %221
  %245 = select i1 %240, i64 1, i64 %244
  %246 = icmp ne i64 %235, %245
  %247 = icmp eq i64 %235, 1
  %248 = or i1 %247, %246
  br i1 %248, label %249, label %266
249:
  %250 = icmp eq i64 %235, %245
  %251 = icmp eq i64 %235, 14
  %252 = or i1 %251, %250
  %253 = icmp eq i64 %245, 14
  %254 = or i1 %253, %252
  br i1 %254, label %256, label %255
255:
  store i64 1, ptr %66, align 8
  br label %256
256:
  %257 = phi i64 [ %219, %249 ], [ 1, %255 ]
  br i1 %247, label %263, label %258
258:
  %259 = icmp samesign ult i64 %235, 7
  br i1 %259, label %260, label %263
260:
  %261 = getelementptr inbounds nuw i64, ptr @1, i64 %235
  %262 = load i64, ptr %261, align 8
  br label %263
263:
  %264 = phi i64 [ %262, %260 ], [ 2, %256 ], [ 0, %258 ]
  %265 = icmp samesign ult i64 %245, 7
  br i1 %265, label %426, label %429
266:
  br i1 %232, label %267, label %457
267:
  %268 = phi i64 [ %257, %429 ], [ %219, %266 ]
  %269 = icmp eq i64 %235, 4
  %270 = load i64, ptr %50, align 8
  %271 = shl nuw nsw i64 %222, 1
  br i1 %269, label %274, label %272
272:
  %273 = shl nuw nsw i64 %221, 1
  br label %386
274:
  %275 = add i64 %270, 4
  %276 = add i64 %275, %271
  %277 = inttoptr i64 %276 to ptr
  %278 = load i32, ptr %277, align 4
  %279 = shl nuw nsw i64 %221, 1
  %280 = add i64 %275, %279
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = icmp eq i32 %278, %282
  br i1 %283, label %386, label %284
284:
  %285 = add nsw i64 %270, %271
  %286 = add i64 %285, 4
  %287 = inttoptr i64 %286 to ptr
  %288 = load i32, ptr %287, align 4
  %289 = zext i32 %288 to i64
  %290 = shl nuw nsw i64 %289, 1
  %291 = add nsw i64 %290, %270
  %292 = add i64 %291, 4
  %293 = inttoptr i64 %292 to ptr
  %294 = load i32, ptr %293, align 4
  %295 = add nsw i64 %270, %279
  %296 = add i64 %295, 4
  %297 = inttoptr i64 %296 to ptr
  %298 = load i32, ptr %297, align 4
  %299 = zext i32 %298 to i64
  %300 = shl nuw nsw i64 %299, 1
  %301 = add nsw i64 %300, %270
  %302 = add i64 %301, 4
  %303 = inttoptr i64 %302 to ptr
  %304 = load i32, ptr %303, align 4
  %305 = icmp eq i32 %304, 6
  %306 = icmp eq i32 %294, 6
  %307 = and i1 %306, %305
  br i1 %307, label %386, label %308
308:
  %309 = inttoptr i64 %301 to ptr
  %310 = load i32, ptr %309, align 4
  %311 = icmp ult i32 %310, 2
  br i1 %311, label %346, label %312
312:
  %313 = and i64 %222, 5
  %314 = icmp eq i64 %313, 4
  br i1 %314, label %315, label %329
315:
  %316 = inttoptr i64 %285 to ptr
  %317 = load i32, ptr %316, align 4
  %318 = and i32 %317, 1
  %319 = icmp eq i32 %318, 0
  br i1 %319, label %329, label %320
320:
  %321 = xor i32 %317, %310
  %322 = icmp ult i32 %321, 2
  br i1 %322, label %323, label %346
323:
  %324 = add nsw i64 %301, 8
  %325 = inttoptr i64 %324 to ptr
  %326 = load i32, ptr %325, align 4
  %327 = and i32 %326, 1
  %328 = icmp eq i32 %327, 0
  br i1 %328, label %384, label %346
329:
  %330 = add nsw i64 %291, 8
  %331 = inttoptr i64 %330 to ptr
  %332 = load i32, ptr %331, align 4
  %333 = zext i32 %332 to i64
  %334 = and i32 %332, 1
  %335 = icmp ne i32 %334, 0
  %336 = and i64 %333, 255
  %337 = icmp eq i64 %336, 10
  %338 = or i1 %335, %337
  br i1 %338, label %346, label %339
339:
  %340 = and i32 %332, 2
  %341 = icmp eq i32 %340, 0
  %342 = select i1 %341, i64 4, i64 254
  %343 = and i64 %342, %333
  %344 = icmp ne i64 %343, 6
  %345 = or i1 %344, %305
  br i1 %345, label %346, label %384
346:
  %347 = inttoptr i64 %291 to ptr
  %348 = load i32, ptr %347, align 4
  %349 = icmp ult i32 %348, 2
  br i1 %349, label %386, label %350
350:
  %351 = and i64 %221, 7
  %352 = icmp eq i64 %351, 4
  br i1 %352, label %353, label %367
353:
  %354 = inttoptr i64 %295 to ptr
  %355 = load i32, ptr %354, align 4
  %356 = and i32 %355, 1
  %357 = icmp eq i32 %356, 0
  br i1 %357, label %367, label %358
358:
  %359 = xor i32 %355, %348
  %360 = icmp ult i32 %359, 2
  br i1 %360, label %361, label %386
361:
  %362 = add nsw i64 %291, 8
  %363 = inttoptr i64 %362 to ptr
  %364 = load i32, ptr %363, align 4
  %365 = and i32 %364, 1
  %366 = icmp eq i32 %365, 0
  br i1 %366, label %384, label %386
367:
  %368 = add nsw i64 %301, 8
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = zext i32 %370 to i64
  %372 = and i32 %370, 1
  %373 = icmp ne i32 %372, 0
  %374 = and i64 %371, 255
  %375 = icmp eq i64 %374, 10
  %376 = or i1 %373, %375
  br i1 %376, label %386, label %377
377:
  %378 = and i32 %370, 2
  %379 = icmp eq i32 %378, 0
  %380 = select i1 %379, i64 4, i64 254
  %381 = and i64 %380, %371
  %382 = icmp eq i64 %381, 6
  br i1 %382, label %383, label %386
383:
  br i1 %306, label %386, label %384
384:
  store i64 1, ptr %66, align 8
  %385 = load i64, ptr %50, align 8
  br label %386
386:
  %387 = phi i64 [ %273, %272 ], [ %279, %367 ], [ %279, %377 ], [ %279, %346 ], [ %279, %358 ], [ %279, %284 ], [ %279, %383 ], [ %279, %384 ], [ %279, %274 ], [ %279, %361 ]
  %388 = phi i64 [ %270, %272 ], [ %270, %367 ], [ %270, %377 ], [ %270, %346 ], [ %270, %358 ], [ %270, %284 ], [ %270, %383 ], [ %385, %384 ], [ %270, %274 ], [ %270, %361 ]
  %389 = phi i64 [ %268, %272 ], [ %268, %367 ], [ %268, %377 ], [ %268, %346 ], [ %268, %358 ], [ %268, %284 ], [ %268, %383 ], [ 1, %384 ], [ %268, %274 ], [ %268, %361 ]
  %390 = phi i1 [ false, %272 ], [ true, %367 ], [ true, %377 ], [ true, %346 ], [ true, %358 ], [ true, %284 ], [ true, %383 ], [ true, %384 ], [ false, %274 ], [ true, %361 ]
  %391 = add nsw i64 %388, %271
  %392 = inttoptr i64 %391 to ptr
  %393 = load i32, ptr %392, align 4
  %394 = lshr i32 %393, 1
  %395 = zext nneg i32 %394 to i64
  %396 = add nsw i64 %388, %387
  %397 = inttoptr i64 %396 to ptr
  %398 = load i32, ptr %397, align 4
  %399 = lshr i32 %398, 1
  %400 = icmp eq i32 %394, %399
  br i1 %400, label %401, label %457
401:
  br i1 %390, label %402, label %410
402:
  %403 = add i64 %391, 4
  %404 = inttoptr i64 %403 to ptr
  %405 = load i32, ptr %404, align 4
  %406 = add i64 %396, 4
  %407 = inttoptr i64 %406 to ptr
  %408 = load i32, ptr %407, align 4
  %409 = icmp eq i32 %408, %405
  br i1 %409, label %457, label %422
410:
  %411 = add nsw i64 %391, 8
  %412 = add nsw i64 %396, 8
  br label %435
413:
  %414 = shl i64 %455, 2
  %415 = add i64 %414, %411
  %416 = inttoptr i64 %415 to ptr
  %417 = load i32, ptr %416, align 4
  %418 = add i64 %414, %412
  %419 = inttoptr i64 %418 to ptr
  %420 = load i32, ptr %419, align 4
  %421 = icmp eq i32 %417, %420
  br i1 %421, label %457, label %422
422:
  %423 = phi i32 [ %417, %413 ], [ %405, %402 ]
  %424 = phi i32 [ %420, %413 ], [ %408, %402 ]
  %425 = zext i32 %424 to i64
  br label %218
426:
  %427 = getelementptr inbounds nuw i64, ptr @2, i64 %245
  %428 = load i64, ptr %427, align 8
  br label %429
429:
  %430 = phi i64 [ 0, %263 ], [ %428, %426 ]
  %431 = icmp eq i64 %264, %430
  %432 = xor i1 %247, true
  %433 = and i1 %431, %432
  %434 = and i1 %232, %433
  br i1 %434, label %267, label %457
435:
  %436 = phi i64 [ 0, %410 ], [ %452, %451 ]
  %437 = shl nsw i64 %436, 2
  %438 = add nsw i64 %437, %411
  %439 = add nsw i64 %437, %412
  %440 = inttoptr i64 %438 to ptr
  %441 = load <8 x i32>, ptr %440, align 4
  %442 = inttoptr i64 %439 to ptr
  %443 = load <8 x i32>, ptr %442, align 4
  %444 = icmp ne <8 x i32> %441, %443
  %445 = bitcast <8 x i1> %444 to i8
  %446 = icmp eq i8 %445, 0
  br i1 %446, label %451, label %447
447:
  %448 = tail call i8 @llvm.cttz.i8(i8 %445, i1 true)
  %449 = zext nneg i8 %448 to i64
  %450 = or disjoint i64 %436, %449
  br label %454
451:
  %452 = add nuw nsw i64 %436, 8
  %453 = icmp samesign ult i64 %452, %395
  br i1 %453, label %435, label %454
454:
  %455 = phi i64 [ %450, %447 ], [ %452, %451 ]
  %456 = icmp slt i64 %455, %395
  br i1 %456, label %413, label %457
457:
  %458 = phi i64 [ %389, %402 ], [ %389, %413 ], [ %389, %454 ], [ %389, %386 ], [ %219, %266 ], [ %219, %218 ], [ %257, %429 ]
  %459 = icmp eq i64 %458, 0
  br label %460
460:
  %461 = phi i1 [ true, %215 ], [ %459, %457 ]
  store i64 %216, ptr %66, align 8
  br label %462
462:
  %463 = phi i1 [ %461, %460 ], [ true, %209 ]
  %464 = icmp eq i64 %476, 1023
  br i1 %464, label %469, label %465
465:
  %466 = phi i1 [ %463, %462 ], [ false, %467 ]
  br label %473
467:
  %468 = icmp eq i64 %476, 1023
  br i1 %468, label %799, label %465
469:
  %470 = add i32 %207, 1
  %471 = select i1 %463, i32 %470, i32 512
  store i32 %471, ptr %152, align 4
  %472 = select i1 %463, i32 %825, i32 0
  store i32 %472, ptr %203, align 4
  br i1 %463, label %805, label %801
473:
  %474 = phi i1 [ %208, %206 ], [ %466, %465 ]
  %475 = phi i64 [ 0, %206 ], [ %476, %465 ]
  %476 = add nuw nsw i64 %475, 1
  br i1 %474, label %209, label %467
477:
  %478 = icmp eq i64 %200, 0
  %479 = add nsw i64 %200, -1
  %480 = select i1 %478, i64 1022, i64 %479
  %481 = shl i64 %480, 2
  %482 = add i64 %481, %150
  %483 = inttoptr i64 %482 to ptr
  %484 = load i32, ptr %483, align 4
  %485 = icmp eq i32 %484, %825
  br i1 %485, label %805, label %199
486:
  %487 = phi i64 [ %488, %784 ], [ 0, %158 ]
  %488 = add nuw nsw i64 %487, 1
  %489 = shl i64 %487, 2
  %490 = load i64, ptr %50, align 8
  %491 = add i64 %69, %489
  %492 = add i64 %491, %490
  %493 = inttoptr i64 %492 to ptr
  %494 = load i32, ptr %493, align 4
  %495 = zext i32 %494 to i64
  %496 = xor i64 %495, -7046029254386353131
  %497 = zext i64 %496 to i128
  %498 = mul nuw i128 %497, 15485907386658061715
  %499 = lshr i128 %498, 64
  %500 = xor i128 %499, %498
  %501 = trunc i128 %500 to i64
  %502 = and i64 %501, 4294967295
  %503 = mul nuw nsw i64 %502, 1023
  %504 = lshr i64 %503, 32
  %505 = shl nuw nsw i64 %504, 2
  %506 = add i64 %505, %150
  %507 = inttoptr i64 %506 to ptr
  %508 = load i32, ptr %507, align 4
  %509 = icmp eq i32 %508, %494
  br i1 %509, label %784, label %510
510:
  %511 = phi i64 [ %793, %790 ], [ %504, %486 ]
  %512 = shl i64 %511, 2
  %513 = add i64 %512, %150
  %514 = inttoptr i64 %513 to ptr
  %515 = load i32, ptr %514, align 4
  %516 = icmp eq i32 %515, 0
  br i1 %516, label %517, label %790
517:
  %518 = load i32, ptr %152, align 4
  %519 = icmp ult i32 %518, 511
  br label %786
520:
  %521 = shl i64 %788, 2
  %522 = add i64 %521, %150
  %523 = inttoptr i64 %522 to ptr
  %524 = load i32, ptr %523, align 4
  %525 = icmp eq i32 %524, 0
  br i1 %525, label %773, label %526
526:
  %527 = load i64, ptr %66, align 8
  store i64 0, ptr %66, align 8
  %528 = icmp eq i32 %494, %524
  br i1 %528, label %771, label %529
529:
  %530 = phi i64 [ %700, %733 ], [ 0, %526 ]
  %531 = phi i64 [ %736, %733 ], [ %495, %526 ]
  %532 = phi i32 [ %735, %733 ], [ %524, %526 ]
  %533 = zext i32 %532 to i64
  %534 = and i64 %531, 1
  %535 = and i64 %534, %533
  %536 = icmp eq i64 %535, 0
  br i1 %536, label %537, label %768
537:
  %538 = and i64 %533, 1
  %539 = icmp ne i64 %538, 0
  %540 = and i64 %533, 255
  %541 = icmp eq i64 %540, 10
  %542 = or i1 %539, %541
  %543 = and i64 %533, 2
  %544 = icmp eq i64 %543, 0
  %545 = select i1 %544, i64 4, i64 255
  %546 = and i64 %545, %533
  %547 = select i1 %542, i64 1, i64 %546
  %548 = icmp ne i64 %534, 0
  %549 = and i64 %531, 255
  %550 = icmp eq i64 %549, 10
  %551 = or i1 %548, %550
  %552 = and i64 %531, 2
  %553 = icmp eq i64 %552, 0
  %554 = select i1 %553, i64 4, i64 255
  %555 = and i64 %554, %531
  %556 = select i1 %551, i64 1, i64 %555
  %557 = icmp ne i64 %547, %556
  %558 = icmp eq i64 %547, 1
  %559 = or i1 %557, %558
  br i1 %559, label %560, label %577
560:
  %561 = icmp eq i64 %547, %556
  %562 = icmp eq i64 %547, 14
  %563 = or i1 %561, %562
  %564 = icmp eq i64 %556, 14
  %565 = or i1 %564, %563
  br i1 %565, label %567, label %566
566:
  store i64 1, ptr %66, align 8
  br label %567
567:
  %568 = phi i64 [ %530, %560 ], [ 1, %566 ]
  br i1 %558, label %574, label %569
569:
  %570 = icmp samesign ult i64 %547, 7
  br i1 %570, label %571, label %574
571:
  %572 = getelementptr inbounds nuw i64, ptr @1, i64 %547
  %573 = load i64, ptr %572, align 8
  br label %574
574:
  %575 = phi i64 [ %573, %571 ], [ 2, %567 ], [ 0, %569 ]
  %576 = icmp samesign ult i64 %556, 7
  br i1 %576, label %737, label %740
577:
  br i1 %544, label %578, label %768
578:
  %579 = phi i64 [ %568, %740 ], [ %530, %577 ]
  %580 = icmp eq i64 %547, 4
  %581 = load i64, ptr %50, align 8
  %582 = shl nuw nsw i64 %533, 1
  br i1 %580, label %585, label %583
583:
  %584 = shl nuw nsw i64 %531, 1
  br label %697
585:
  %586 = add i64 %581, 4
  %587 = add i64 %586, %582
  %588 = inttoptr i64 %587 to ptr
  %589 = load i32, ptr %588, align 4
  %590 = shl nuw nsw i64 %531, 1
  %591 = add i64 %586, %590
  %592 = inttoptr i64 %591 to ptr
  %593 = load i32, ptr %592, align 4
  %594 = icmp eq i32 %589, %593
  br i1 %594, label %697, label %595
595:
  %596 = add nsw i64 %581, %582
  %597 = add i64 %596, 4
  %598 = inttoptr i64 %597 to ptr
  %599 = load i32, ptr %598, align 4
  %600 = zext i32 %599 to i64
  %601 = shl nuw nsw i64 %600, 1
  %602 = add nsw i64 %601, %581
  %603 = add i64 %602, 4
  %604 = inttoptr i64 %603 to ptr
  %605 = load i32, ptr %604, align 4
  %606 = add nsw i64 %581, %590
  %607 = add i64 %606, 4
  %608 = inttoptr i64 %607 to ptr
  %609 = load i32, ptr %608, align 4
  %610 = zext i32 %609 to i64
  %611 = shl nuw nsw i64 %610, 1
  %612 = add nsw i64 %611, %581
  %613 = add i64 %612, 4
  %614 = inttoptr i64 %613 to ptr
  %615 = load i32, ptr %614, align 4
  %616 = icmp eq i32 %615, 6
  %617 = icmp eq i32 %605, 6
  %618 = and i1 %617, %616
  br i1 %618, label %697, label %619
619:
  %620 = inttoptr i64 %612 to ptr
  %621 = load i32, ptr %620, align 4
  %622 = icmp ult i32 %621, 2
  br i1 %622, label %657, label %623
623:
  %624 = and i64 %533, 5
  %625 = icmp eq i64 %624, 4
  br i1 %625, label %626, label %640
626:
  %627 = inttoptr i64 %596 to ptr
  %628 = load i32, ptr %627, align 4
  %629 = and i32 %628, 1
  %630 = icmp eq i32 %629, 0
  br i1 %630, label %640, label %631
631:
  %632 = xor i32 %628, %621
  %633 = icmp ult i32 %632, 2
  br i1 %633, label %634, label %657
634:
  %635 = add nsw i64 %612, 8
  %636 = inttoptr i64 %635 to ptr
  %637 = load i32, ptr %636, align 4
  %638 = and i32 %637, 1
  %639 = icmp eq i32 %638, 0
  br i1 %639, label %695, label %657
640:
  %641 = add nsw i64 %602, 8
  %642 = inttoptr i64 %641 to ptr
  %643 = load i32, ptr %642, align 4
  %644 = zext i32 %643 to i64
  %645 = and i32 %643, 1
  %646 = icmp ne i32 %645, 0
  %647 = and i64 %644, 255
  %648 = icmp eq i64 %647, 10
  %649 = or i1 %646, %648
  br i1 %649, label %657, label %650
650:
  %651 = and i32 %643, 2
  %652 = icmp eq i32 %651, 0
  %653 = select i1 %652, i64 4, i64 254
  %654 = and i64 %653, %644
  %655 = icmp ne i64 %654, 6
  %656 = or i1 %655, %616
  br i1 %656, label %657, label %695
657:
  %658 = inttoptr i64 %602 to ptr
  %659 = load i32, ptr %658, align 4
  %660 = icmp ult i32 %659, 2
  br i1 %660, label %697, label %661
661:
  %662 = and i64 %531, 7
  %663 = icmp eq i64 %662, 4
  br i1 %663, label %664, label %678
664:
  %665 = inttoptr i64 %606 to ptr
  %666 = load i32, ptr %665, align 4
  %667 = and i32 %666, 1
  %668 = icmp eq i32 %667, 0
  br i1 %668, label %678, label %669
669:
  %670 = xor i32 %666, %659
  %671 = icmp ult i32 %670, 2
  br i1 %671, label %672, label %697
672:
  %673 = add nsw i64 %602, 8
  %674 = inttoptr i64 %673 to ptr
  %675 = load i32, ptr %674, align 4
  %676 = and i32 %675, 1
  %677 = icmp eq i32 %676, 0
  br i1 %677, label %695, label %697
678:
  %679 = add nsw i64 %612, 8
  %680 = inttoptr i64 %679 to ptr
  %681 = load i32, ptr %680, align 4
  %682 = zext i32 %681 to i64
  %683 = and i32 %681, 1
  %684 = icmp ne i32 %683, 0
  %685 = and i64 %682, 255
  %686 = icmp eq i64 %685, 10
  %687 = or i1 %684, %686
  br i1 %687, label %697, label %688
688:
  %689 = and i32 %681, 2
  %690 = icmp eq i32 %689, 0
  %691 = select i1 %690, i64 4, i64 254
  %692 = and i64 %691, %682
  %693 = icmp eq i64 %692, 6
  br i1 %693, label %694, label %697
694:
  br i1 %617, label %697, label %695
695:
  store i64 1, ptr %66, align 8
  %696 = load i64, ptr %50, align 8
  br label %697
697:
  %698 = phi i64 [ %584, %583 ], [ %590, %678 ], [ %590, %688 ], [ %590, %657 ], [ %590, %669 ], [ %590, %595 ], [ %590, %694 ], [ %590, %695 ], [ %590, %585 ], [ %590, %672 ]
  %699 = phi i64 [ %581, %583 ], [ %581, %678 ], [ %581, %688 ], [ %581, %657 ], [ %581, %669 ], [ %581, %595 ], [ %581, %694 ], [ %696, %695 ], [ %581, %585 ], [ %581, %672 ]
  %700 = phi i64 [ %579, %583 ], [ %579, %678 ], [ %579, %688 ], [ %579, %657 ], [ %579, %669 ], [ %579, %595 ], [ %579, %694 ], [ 1, %695 ], [ %579, %585 ], [ %579, %672 ]
  %701 = phi i1 [ false, %583 ], [ true, %678 ], [ true, %688 ], [ true, %657 ], [ true, %669 ], [ true, %595 ], [ true, %694 ], [ true, %695 ], [ false, %585 ], [ true, %672 ]
  %702 = add nsw i64 %699, %582
  %703 = inttoptr i64 %702 to ptr
  %704 = load i32, ptr %703, align 4
  %705 = lshr i32 %704, 1
  %706 = zext nneg i32 %705 to i64
  %707 = add nsw i64 %699, %698
  %708 = inttoptr i64 %707 to ptr
  %709 = load i32, ptr %708, align 4
  %710 = lshr i32 %709, 1
  %711 = icmp eq i32 %705, %710
  br i1 %711, label %712, label %768
712:
  br i1 %701, label %713, label %721
713:
  %714 = add i64 %702, 4
  %715 = inttoptr i64 %714 to ptr
  %716 = load i32, ptr %715, align 4
  %717 = add i64 %707, 4
  %718 = inttoptr i64 %717 to ptr
  %719 = load i32, ptr %718, align 4
  %720 = icmp eq i32 %719, %716
  br i1 %720, label %768, label %733
721:
  %722 = add nsw i64 %702, 8
  %723 = add nsw i64 %707, 8
  br label %746
724:
  %725 = shl i64 %766, 2
  %726 = add i64 %725, %722
  %727 = inttoptr i64 %726 to ptr
  %728 = load i32, ptr %727, align 4
  %729 = add i64 %725, %723
  %730 = inttoptr i64 %729 to ptr
  %731 = load i32, ptr %730, align 4
  %732 = icmp eq i32 %728, %731
  br i1 %732, label %768, label %733
733:
  %734 = phi i32 [ %731, %724 ], [ %719, %713 ]
  %735 = phi i32 [ %728, %724 ], [ %716, %713 ]
  %736 = zext i32 %734 to i64
  br label %529
737:
  %738 = getelementptr inbounds nuw i64, ptr @2, i64 %556
  %739 = load i64, ptr %738, align 8
  br label %740
740:
  %741 = phi i64 [ 0, %574 ], [ %739, %737 ]
  %742 = icmp eq i64 %575, %741
  %743 = xor i1 %558, true
  %744 = and i1 %742, %743
  %745 = and i1 %544, %744
  br i1 %745, label %578, label %768
746:
  %747 = phi i64 [ 0, %721 ], [ %763, %762 ]
  %748 = shl nsw i64 %747, 2
  %749 = add nsw i64 %748, %722
  %750 = add nsw i64 %748, %723
  %751 = inttoptr i64 %749 to ptr
  %752 = load <8 x i32>, ptr %751, align 4
  %753 = inttoptr i64 %750 to ptr
  %754 = load <8 x i32>, ptr %753, align 4
  %755 = icmp ne <8 x i32> %752, %754
  %756 = bitcast <8 x i1> %755 to i8
  %757 = icmp eq i8 %756, 0
  br i1 %757, label %762, label %758
758:
  %759 = tail call i8 @llvm.cttz.i8(i8 %756, i1 true)
  %760 = zext nneg i8 %759 to i64
  %761 = or disjoint i64 %747, %760
  br label %765
762:
  %763 = add nuw nsw i64 %747, 8
  %764 = icmp samesign ult i64 %763, %706
  br i1 %764, label %746, label %765
765:
  %766 = phi i64 [ %761, %758 ], [ %763, %762 ]
  %767 = icmp slt i64 %766, %706
  br i1 %767, label %724, label %768
768:
  %769 = phi i64 [ %700, %713 ], [ %700, %724 ], [ %700, %765 ], [ %700, %697 ], [ %530, %577 ], [ %530, %529 ], [ %568, %740 ]
  %770 = icmp eq i64 %769, 0
  br label %771
771:
  %772 = phi i1 [ true, %526 ], [ %770, %768 ]
  store i64 %527, ptr %66, align 8
  br label %773
773:
  %774 = phi i1 [ %772, %771 ], [ true, %520 ]
  %775 = icmp eq i64 %789, 1023
  br i1 %775, label %780, label %776
776:
  %777 = phi i1 [ %774, %773 ], [ false, %778 ]
  br label %786
778:
  %779 = icmp eq i64 %789, 1023
  br i1 %779, label %799, label %776
780:
  %781 = add i32 %518, 1
  %782 = select i1 %774, i32 %781, i32 512
  store i32 %782, ptr %152, align 4
  %783 = select i1 %774, i32 %494, i32 0
  store i32 %783, ptr %514, align 4
  br i1 %774, label %784, label %801
784:
  %785 = icmp eq i64 %488, %105
  br i1 %785, label %180, label %486
786:
  %787 = phi i1 [ %519, %517 ], [ %777, %776 ]
  %788 = phi i64 [ 0, %517 ], [ %789, %776 ]
  %789 = add nuw nsw i64 %788, 1
  br i1 %787, label %520, label %778
790:
  %791 = icmp eq i64 %511, 0
  %792 = add nsw i64 %511, -1
  %793 = select i1 %791, i64 1022, i64 %792
  %794 = shl i64 %793, 2
  %795 = add i64 %794, %150
  %796 = inttoptr i64 %795 to ptr
  %797 = load i32, ptr %796, align 4
  %798 = icmp eq i32 %797, %494
  br i1 %798, label %784, label %510
799:
  %800 = phi ptr [ %514, %778 ], [ %203, %467 ]
  store i32 512, ptr %152, align 4
  store i32 0, ptr %800, align 4
  br label %801
801:
  %802 = load i64, ptr %50, align 8
  %803 = add i64 %69, %802
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %803, i64 %105, i64 %826)
  br label %805
804:
  br i1 %70, label %810, label %806
805:
  br i1 %70, label %810, label %806
806:
  %807 = load i64, ptr %47, align 8
  %808 = inttoptr i64 %807 to ptr
  store i32 %825, ptr %808, align 4
  %809 = add nsw i64 %807, 4
  store i64 %809, ptr %47, align 8
  br label %810
810:
  %811 = icmp eq i64 %819, %62
  br i1 %811, label %812, label %817
812:
  %813 = phi ptr [ %60, %58 ], [ %66, %810 ]
  store i64 0, ptr %8, align 8
  call fastcc void @8(ptr %8, i64 %1, i64 %48, i64 0)
  %814 = load i64, ptr %8, align 8
  %815 = load i64, ptr %813, align 8
  %816 = icmp eq i64 %815, 0
  br i1 %816, label %871, label %34
817:
  %818 = phi i64 [ 0, %61 ], [ %819, %810 ]
  %819 = add nuw nsw i64 %818, 1
  %820 = shl i64 %818, 2
  %821 = load i64, ptr %50, align 8
  %822 = add i64 %63, %820
  %823 = add i64 %822, %821
  %824 = inttoptr i64 %823 to ptr
  %825 = load i32, ptr %824, align 4
  %826 = zext i32 %825 to i64
  %827 = add nsw i64 %821, %64
  %828 = add nsw i64 %827, 8
  %829 = inttoptr i64 %827 to ptr
  %830 = load i32, ptr %829, align 4
  %831 = lshr i32 %830, 1
  %832 = zext nneg i32 %831 to i64
  %833 = icmp ult i32 %830, 258
  br i1 %833, label %834, label %853
834:
  %835 = insertelement <8 x i32> poison, i32 %825, i64 0
  %836 = shufflevector <8 x i32> %835, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %837
837:
  %838 = phi i64 [ %851, %850 ], [ 0, %834 ]
  %839 = shl nsw i64 %838, 2
  %840 = add nsw i64 %839, %828
  %841 = inttoptr i64 %840 to ptr
  %842 = load <8 x i32>, ptr %841, align 4
  %843 = icmp eq <8 x i32> %842, %836
  %844 = bitcast <8 x i1> %843 to i8
  %845 = icmp eq i8 %844, 0
  br i1 %845, label %850, label %846
846:
  %847 = tail call i8 @llvm.cttz.i8(i8 %844, i1 true)
  %848 = zext nneg i8 %847 to i64
  %849 = or disjoint i64 %838, %848
  br label %863
850:
  %851 = add nuw nsw i64 %838, 8
  %852 = icmp samesign ult i64 %851, %832
  br i1 %852, label %837, label %863
853:
  %854 = load i64, ptr %66, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %828, i64 %832, i64 %826)
  %855 = load i64, ptr %6, align 8
  store i64 %854, ptr %66, align 8
  %856 = icmp slt i64 %855, %832
  br i1 %856, label %857, label %866
857:
  %858 = shl i64 %855, 2
  %859 = add i64 %858, %828
  %860 = inttoptr i64 %859 to ptr
  %861 = load i32, ptr %860, align 4
  %862 = icmp eq i32 %825, %861
  br i1 %862, label %867, label %866
863:
  %864 = phi i64 [ %849, %846 ], [ %851, %850 ]
  %865 = icmp slt i64 %864, %832
  br i1 %865, label %867, label %866
866:
  br label %71
867:
  %868 = phi i64 [ %855, %857 ], [ %864, %863 ]
  %869 = icmp sgt i64 %868, -1
  br i1 %869, label %870, label %71
870:
  br i1 %70, label %806, label %810
871:
  store i64 %10, ptr %25, align 8
  %872 = shl i64 %814, 32
  %873 = or disjoint i64 %872, %4
  store i64 %873, ptr %23, align 8
  br label %34
}
define i64 @intersection(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @13(ptr %4, i64 %0, i64 %1, i64 %2, i64 34)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @difference(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @13(ptr %4, i64 %0, i64 %1, i64 %2, i64 38)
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
  br label %825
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
  %25 = shl nsw i64 %2, 1
  %26 = add i64 %0, 40
  %27 = inttoptr i64 %26 to ptr
  br label %28
28:
  %29 = phi i64 [ 0, %14 ], [ %774, %822 ]
  %30 = icmp eq i64 %29, %23
  br i1 %30, label %825, label %773
31:
  %32 = load i64, ptr %16, align 8
  %33 = add nsw i64 %32, %25
  %34 = add i64 %33, 4
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = zext i32 %36 to i64
  %38 = and i32 %780, 1
  %39 = icmp ne i32 %38, 0
  %40 = and i64 %781, 255
  %41 = icmp eq i64 %40, 10
  %42 = or i1 %39, %41
  %43 = and i32 %780, 2
  %44 = icmp eq i32 %43, 0
  %45 = select i1 %44, i64 4, i64 255
  %46 = and i64 %45, %781
  %47 = select i1 %42, i64 1, i64 %46
  %48 = icmp eq i64 %47, %37
  %49 = icmp eq i32 %36, 14
  %50 = or i1 %49, %48
  %51 = icmp eq i64 %47, 14
  %52 = or i1 %51, %50
  br i1 %52, label %56, label %53
53:
  %54 = load i64, ptr %27, align 8
  %55 = or i64 %54, 1
  store i64 %55, ptr %27, align 8
  br label %825
56:
  %57 = and i64 %781, 3
  %58 = icmp eq i64 %57, 0
  br i1 %58, label %59, label %825
59:
  %60 = inttoptr i64 %33 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = icmp ult i32 %61, 2
  br i1 %62, label %825, label %63
63:
  %64 = lshr i32 %61, 1
  %65 = zext nneg i32 %64 to i64
  %66 = icmp ugt i32 %61, 257
  br i1 %66, label %769, label %67
67:
  %68 = and i32 %780, 4
  %69 = icmp eq i32 %68, 0
  %70 = shl nuw nsw i64 %781, 1
  br i1 %69, label %78, label %71
71:
  %72 = or disjoint i64 %70, 4
  %73 = add i64 %72, %32
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = zext i32 %75 to i64
  %77 = xor i64 %76, -7046029254386353131
  br label %78
78:
  %79 = phi i64 [ %77, %71 ], [ -7046029254386353131, %67 ]
  %80 = add nsw i64 %32, %70
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = icmp ult i32 %82, 2
  br i1 %83, label %100, label %84
84:
  %85 = add nsw i64 %80, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = zext i32 %87 to i64
  %89 = and i32 %87, 1
  %90 = icmp ne i32 %89, 0
  %91 = and i64 %88, 255
  %92 = icmp eq i64 %91, 10
  %93 = or i1 %90, %92
  br i1 %93, label %100, label %94
94:
  %95 = and i32 %87, 2
  %96 = icmp eq i32 %95, 0
  %97 = select i1 %96, i64 4, i64 254
  %98 = and i64 %97, %88
  %99 = xor i64 %98, -2960836687051489901
  br label %100
100:
  %101 = phi i64 [ -2960836687051489901, %78 ], [ %99, %94 ], [ -2960836687051489902, %84 ]
  %102 = zext i64 %79 to i128
  %103 = zext i64 %101 to i128
  %104 = mul nuw i128 %103, %102
  %105 = lshr i128 %104, 64
  %106 = xor i128 %105, %104
  %107 = trunc i128 %106 to i64
  %108 = and i64 %107, 15
  %109 = add nsw i64 %0, 36348416
  %110 = shl nuw nsw i64 %108, 12
  %111 = add nsw i64 %109, %110
  %112 = add i64 %111, 4092
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = icmp eq i32 %114, 512
  br i1 %115, label %769, label %116
116:
  %117 = load i64, ptr %27, align 8
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %119, label %769
119:
  %120 = shl nuw nsw i64 %108, 32
  %121 = or i64 %120, %2
  %122 = xor i64 %121, -7046029254386353131
  %123 = zext i64 %122 to i128
  %124 = mul nuw i128 %123, 15485907386658061765
  %125 = lshr i128 %124, 64
  %126 = xor i128 %125, %124
  %127 = trunc i128 %126 to i64
  %128 = add nsw i64 %0, 35914240
  %129 = and i64 %127, 32752
  %130 = add nsw i64 %128, %129
  %131 = add i64 %130, 8
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = inttoptr i64 %130 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = and i64 %133, 4294967295
  %137 = icmp ne i64 %135, %121
  %138 = icmp ne i64 %136, 86
  %139 = or i1 %137, %138
  %140 = icmp ult i64 %133, 4294967296
  %141 = or i1 %140, %139
  br i1 %141, label %142, label %148
142:
  %143 = add i64 %25, 8
  br label %452
144:
  %145 = load i64, ptr %27, align 8
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %147, label %148
147:
  store i64 %121, ptr %134, align 8
  store i64 1108101562454, ptr %132, align 8
  br label %148
148:
  %149 = xor i64 %781, -7046029254386353131
  %150 = zext i64 %149 to i128
  %151 = mul nuw i128 %150, 15485907386658061715
  %152 = lshr i128 %151, 64
  %153 = xor i128 %152, %151
  %154 = trunc i128 %153 to i64
  %155 = and i64 %154, 4294967295
  %156 = mul nuw nsw i64 %155, 1023
  %157 = lshr i64 %156, 32
  %158 = shl nuw nsw i64 %157, 2
  %159 = add i64 %111, %158
  %160 = inttoptr i64 %159 to ptr
  %161 = load i32, ptr %160, align 4
  %162 = icmp eq i32 %161, %780
  br i1 %162, label %825, label %163
163:
  %164 = phi i64 [ %446, %443 ], [ %157, %148 ]
  %165 = shl i64 %164, 2
  %166 = add i64 %165, %111
  %167 = inttoptr i64 %166 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = icmp eq i32 %168, 0
  br i1 %169, label %170, label %443
170:
  %171 = load i32, ptr %113, align 4
  %172 = icmp ult i32 %171, 511
  br label %439
173:
  %174 = shl i64 %441, 2
  %175 = add i64 %174, %111
  %176 = inttoptr i64 %175 to ptr
  %177 = load i32, ptr %176, align 4
  %178 = icmp eq i32 %177, 0
  br i1 %178, label %427, label %179
179:
  %180 = load i64, ptr %27, align 8
  store i64 0, ptr %27, align 8
  %181 = icmp eq i32 %780, %177
  br i1 %181, label %424, label %182
182:
  %183 = phi i64 [ %353, %386 ], [ 0, %179 ]
  %184 = phi i32 [ %387, %386 ], [ %177, %179 ]
  %185 = phi i64 [ %389, %386 ], [ %781, %179 ]
  %186 = zext i32 %184 to i64
  %187 = and i64 %186, 1
  %188 = and i64 %187, %185
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %190, label %421
190:
  %191 = icmp ne i64 %187, 0
  %192 = and i64 %186, 255
  %193 = icmp eq i64 %192, 10
  %194 = or i1 %191, %193
  %195 = and i64 %186, 2
  %196 = icmp eq i64 %195, 0
  %197 = select i1 %196, i64 4, i64 255
  %198 = and i64 %197, %186
  %199 = select i1 %194, i64 1, i64 %198
  %200 = and i64 %185, 1
  %201 = icmp ne i64 %200, 0
  %202 = and i64 %185, 255
  %203 = icmp eq i64 %202, 10
  %204 = or i1 %201, %203
  %205 = and i64 %185, 2
  %206 = icmp eq i64 %205, 0
  %207 = select i1 %206, i64 4, i64 255
  %208 = and i64 %207, %185
  %209 = select i1 %204, i64 1, i64 %208
  %210 = icmp ne i64 %199, %209
  %211 = icmp eq i64 %199, 1
  %212 = or i1 %211, %210
  br i1 %212, label %213, label %230
213:
  %214 = icmp eq i64 %199, %209
  %215 = icmp eq i64 %199, 14
  %216 = or i1 %215, %214
  %217 = icmp eq i64 %209, 14
  %218 = or i1 %217, %216
  br i1 %218, label %220, label %219
219:
  store i64 1, ptr %27, align 8
  br label %220
220:
  %221 = phi i64 [ %183, %213 ], [ 1, %219 ]
  br i1 %211, label %227, label %222
222:
  %223 = icmp samesign ult i64 %199, 7
  br i1 %223, label %224, label %227
224:
  %225 = getelementptr inbounds nuw i64, ptr @1, i64 %199
  %226 = load i64, ptr %225, align 8
  br label %227
227:
  %228 = phi i64 [ %226, %224 ], [ 2, %220 ], [ 0, %222 ]
  %229 = icmp samesign ult i64 %209, 7
  br i1 %229, label %390, label %393
230:
  br i1 %196, label %231, label %421
231:
  %232 = phi i64 [ %221, %393 ], [ %183, %230 ]
  %233 = icmp eq i64 %199, 4
  %234 = load i64, ptr %16, align 8
  %235 = shl nuw nsw i64 %186, 1
  br i1 %233, label %238, label %236
236:
  %237 = shl nuw nsw i64 %185, 1
  br label %350
238:
  %239 = add i64 %234, 4
  %240 = add i64 %239, %235
  %241 = inttoptr i64 %240 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = shl nuw nsw i64 %185, 1
  %244 = add i64 %239, %243
  %245 = inttoptr i64 %244 to ptr
  %246 = load i32, ptr %245, align 4
  %247 = icmp eq i32 %242, %246
  br i1 %247, label %350, label %248
248:
  %249 = add nsw i64 %234, %235
  %250 = add i64 %249, 4
  %251 = inttoptr i64 %250 to ptr
  %252 = load i32, ptr %251, align 4
  %253 = zext i32 %252 to i64
  %254 = shl nuw nsw i64 %253, 1
  %255 = add nsw i64 %254, %234
  %256 = add i64 %255, 4
  %257 = inttoptr i64 %256 to ptr
  %258 = load i32, ptr %257, align 4
  %259 = add nsw i64 %234, %243
  %260 = add i64 %259, 4
  %261 = inttoptr i64 %260 to ptr
  %262 = load i32, ptr %261, align 4
  %263 = zext i32 %262 to i64
  %264 = shl nuw nsw i64 %263, 1
  %265 = add nsw i64 %264, %234
  %266 = add i64 %265, 4
  %267 = inttoptr i64 %266 to ptr
  %268 = load i32, ptr %267, align 4
  %269 = icmp eq i32 %268, 6
  %270 = icmp eq i32 %258, 6
  %271 = and i1 %270, %269
  br i1 %271, label %350, label %272
272:
  %273 = inttoptr i64 %265 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = icmp ult i32 %274, 2
  br i1 %275, label %310, label %276
276:
  %277 = and i64 %186, 5
  %278 = icmp eq i64 %277, 4
  br i1 %278, label %279, label %293
279:
  %280 = inttoptr i64 %249 to ptr
  %281 = load i32, ptr %280, align 4
  %282 = and i32 %281, 1
  %283 = icmp eq i32 %282, 0
  br i1 %283, label %293, label %284
284:
  %285 = xor i32 %281, %274
  %286 = icmp ult i32 %285, 2
  br i1 %286, label %287, label %310
287:
  %288 = add nsw i64 %265, 8
  %289 = inttoptr i64 %288 to ptr
  %290 = load i32, ptr %289, align 4
  %291 = and i32 %290, 1
  %292 = icmp eq i32 %291, 0
  br i1 %292, label %348, label %310
293:
  %294 = add nsw i64 %255, 8
  %295 = inttoptr i64 %294 to ptr
  %296 = load i32, ptr %295, align 4
  %297 = zext i32 %296 to i64
  %298 = and i32 %296, 1
  %299 = icmp ne i32 %298, 0
  %300 = and i64 %297, 255
  %301 = icmp eq i64 %300, 10
  %302 = or i1 %299, %301
  br i1 %302, label %310, label %303
303:
  %304 = and i32 %296, 2
  %305 = icmp eq i32 %304, 0
  %306 = select i1 %305, i64 4, i64 254
  %307 = and i64 %306, %297
  %308 = icmp ne i64 %307, 6
  %309 = or i1 %269, %308
  br i1 %309, label %310, label %348
310:
  %311 = inttoptr i64 %255 to ptr
  %312 = load i32, ptr %311, align 4
  %313 = icmp ult i32 %312, 2
  br i1 %313, label %350, label %314
314:
  %315 = and i64 %185, 7
  %316 = icmp eq i64 %315, 4
  br i1 %316, label %317, label %331
317:
  %318 = inttoptr i64 %259 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = and i32 %319, 1
  %321 = icmp eq i32 %320, 0
  br i1 %321, label %331, label %322
322:
  %323 = xor i32 %319, %312
  %324 = icmp ult i32 %323, 2
  br i1 %324, label %325, label %350
325:
  %326 = add nsw i64 %255, 8
  %327 = inttoptr i64 %326 to ptr
  %328 = load i32, ptr %327, align 4
  %329 = and i32 %328, 1
  %330 = icmp eq i32 %329, 0
  br i1 %330, label %348, label %350
331:
  %332 = add nsw i64 %265, 8
  %333 = inttoptr i64 %332 to ptr
  %334 = load i32, ptr %333, align 4
  %335 = zext i32 %334 to i64
  %336 = and i32 %334, 1
  %337 = icmp ne i32 %336, 0
  %338 = and i64 %335, 255
  %339 = icmp eq i64 %338, 10
  %340 = or i1 %337, %339
  br i1 %340, label %350, label %341
341:
  %342 = and i32 %334, 2
  %343 = icmp eq i32 %342, 0
  %344 = select i1 %343, i64 4, i64 254
  %345 = and i64 %344, %335
  %346 = icmp eq i64 %345, 6
  br i1 %346, label %347, label %350
347:
  br i1 %270, label %350, label %348
348:
  store i64 1, ptr %27, align 8
  %349 = load i64, ptr %16, align 8
  br label %350
350:
  %351 = phi i64 [ %237, %236 ], [ %243, %331 ], [ %243, %341 ], [ %243, %310 ], [ %243, %322 ], [ %243, %248 ], [ %243, %347 ], [ %243, %348 ], [ %243, %238 ], [ %243, %325 ]
  %352 = phi i64 [ %234, %236 ], [ %234, %331 ], [ %234, %341 ], [ %234, %310 ], [ %234, %322 ], [ %234, %248 ], [ %234, %347 ], [ %349, %348 ], [ %234, %238 ], [ %234, %325 ]
  %353 = phi i64 [ %232, %236 ], [ %232, %331 ], [ %232, %341 ], [ %232, %310 ], [ %232, %322 ], [ %232, %248 ], [ %232, %347 ], [ 1, %348 ], [ %232, %238 ], [ %232, %325 ]
  %354 = phi i1 [ false, %236 ], [ true, %331 ], [ true, %341 ], [ true, %310 ], [ true, %322 ], [ true, %248 ], [ true, %347 ], [ true, %348 ], [ false, %238 ], [ true, %325 ]
  %355 = add nsw i64 %352, %235
  %356 = inttoptr i64 %355 to ptr
  %357 = load i32, ptr %356, align 4
  %358 = lshr i32 %357, 1
  %359 = zext nneg i32 %358 to i64
  %360 = add nsw i64 %352, %351
  %361 = inttoptr i64 %360 to ptr
  %362 = load i32, ptr %361, align 4
  %363 = lshr i32 %362, 1
  %364 = icmp eq i32 %358, %363
  br i1 %364, label %365, label %421
365:
  br i1 %354, label %366, label %374
366:
  %367 = add i64 %355, 4
  %368 = inttoptr i64 %367 to ptr
  %369 = load i32, ptr %368, align 4
  %370 = add i64 %360, 4
  %371 = inttoptr i64 %370 to ptr
  %372 = load i32, ptr %371, align 4
  %373 = icmp eq i32 %372, %369
  br i1 %373, label %421, label %386
374:
  %375 = add nsw i64 %355, 8
  %376 = add nsw i64 %360, 8
  br label %399
377:
  %378 = shl i64 %419, 2
  %379 = add i64 %378, %375
  %380 = inttoptr i64 %379 to ptr
  %381 = load i32, ptr %380, align 4
  %382 = add i64 %378, %376
  %383 = inttoptr i64 %382 to ptr
  %384 = load i32, ptr %383, align 4
  %385 = icmp eq i32 %381, %384
  br i1 %385, label %421, label %386
386:
  %387 = phi i32 [ %381, %377 ], [ %369, %366 ]
  %388 = phi i32 [ %384, %377 ], [ %372, %366 ]
  %389 = zext i32 %388 to i64
  br label %182
390:
  %391 = getelementptr inbounds nuw i64, ptr @2, i64 %209
  %392 = load i64, ptr %391, align 8
  br label %393
393:
  %394 = phi i64 [ 0, %227 ], [ %392, %390 ]
  %395 = icmp eq i64 %228, %394
  %396 = xor i1 %211, true
  %397 = and i1 %395, %396
  %398 = and i1 %196, %397
  br i1 %398, label %231, label %421
399:
  %400 = phi i64 [ 0, %374 ], [ %416, %415 ]
  %401 = shl nsw i64 %400, 2
  %402 = add nsw i64 %401, %375
  %403 = add nsw i64 %401, %376
  %404 = inttoptr i64 %402 to ptr
  %405 = load <8 x i32>, ptr %404, align 4
  %406 = inttoptr i64 %403 to ptr
  %407 = load <8 x i32>, ptr %406, align 4
  %408 = icmp ne <8 x i32> %405, %407
  %409 = bitcast <8 x i1> %408 to i8
  %410 = icmp eq i8 %409, 0
  br i1 %410, label %415, label %411
411:
  %412 = tail call i8 @llvm.cttz.i8(i8 %409, i1 true)
  %413 = zext nneg i8 %412 to i64
  %414 = or disjoint i64 %400, %413
  br label %418
415:
  %416 = add nuw nsw i64 %400, 8
  %417 = icmp samesign ult i64 %416, %359
  br i1 %417, label %399, label %418
418:
  %419 = phi i64 [ %414, %411 ], [ %416, %415 ]
  %420 = icmp slt i64 %419, %359
  br i1 %420, label %377, label %421
421:
  %422 = phi i64 [ %353, %366 ], [ %183, %182 ], [ %183, %230 ], [ %353, %350 ], [ %353, %418 ], [ %353, %377 ], [ %221, %393 ]
  %423 = icmp eq i64 %422, 0
  br label %424
424:
  %425 = phi i1 [ true, %179 ], [ %423, %421 ]
  store i64 %180, ptr %27, align 8
  %426 = icmp eq i64 %442, 1023
  br i1 %426, label %435, label %429
427:
  %428 = icmp eq i64 %442, 1023
  br i1 %428, label %431, label %429
429:
  %430 = phi i1 [ %425, %424 ], [ false, %433 ], [ true, %427 ]
  br label %439
431:
  %432 = add i32 %171, 1
  store i32 %432, ptr %113, align 4
  store i32 %780, ptr %167, align 4
  br label %825
433:
  %434 = icmp eq i64 %442, 1023
  br i1 %434, label %767, label %429
435:
  %436 = add i32 %171, 1
  %437 = select i1 %425, i32 %436, i32 512
  store i32 %437, ptr %113, align 4
  %438 = select i1 %425, i32 %780, i32 0
  store i32 %438, ptr %167, align 4
  br i1 %425, label %825, label %769
439:
  %440 = phi i1 [ %172, %170 ], [ %430, %429 ]
  %441 = phi i64 [ 0, %170 ], [ %442, %429 ]
  %442 = add nuw nsw i64 %441, 1
  br i1 %440, label %173, label %433
443:
  %444 = icmp eq i64 %164, 0
  %445 = add nsw i64 %164, -1
  %446 = select i1 %444, i64 1022, i64 %445
  %447 = shl i64 %446, 2
  %448 = add i64 %447, %111
  %449 = inttoptr i64 %448 to ptr
  %450 = load i32, ptr %449, align 4
  %451 = icmp eq i32 %450, %780
  br i1 %451, label %825, label %163
452:
  %453 = phi i64 [ 0, %142 ], [ %454, %752 ]
  %454 = add nuw nsw i64 %453, 1
  %455 = shl i64 %453, 2
  %456 = load i64, ptr %16, align 8
  %457 = add i64 %143, %455
  %458 = add i64 %457, %456
  %459 = inttoptr i64 %458 to ptr
  %460 = load i32, ptr %459, align 4
  %461 = zext i32 %460 to i64
  %462 = xor i64 %461, -7046029254386353131
  %463 = zext i64 %462 to i128
  %464 = mul nuw i128 %463, 15485907386658061715
  %465 = lshr i128 %464, 64
  %466 = xor i128 %465, %464
  %467 = trunc i128 %466 to i64
  %468 = and i64 %467, 4294967295
  %469 = mul nuw nsw i64 %468, 1023
  %470 = lshr i64 %469, 32
  %471 = shl nuw nsw i64 %470, 2
  %472 = add i64 %471, %111
  %473 = inttoptr i64 %472 to ptr
  %474 = load i32, ptr %473, align 4
  %475 = icmp eq i32 %474, %460
  br i1 %475, label %752, label %476
476:
  %477 = phi i64 [ %761, %758 ], [ %470, %452 ]
  %478 = shl i64 %477, 2
  %479 = add i64 %478, %111
  %480 = inttoptr i64 %479 to ptr
  %481 = load i32, ptr %480, align 4
  %482 = icmp eq i32 %481, 0
  br i1 %482, label %483, label %758
483:
  %484 = load i32, ptr %113, align 4
  %485 = icmp ult i32 %484, 511
  br label %754
486:
  %487 = shl i64 %756, 2
  %488 = add i64 %487, %111
  %489 = inttoptr i64 %488 to ptr
  %490 = load i32, ptr %489, align 4
  %491 = icmp eq i32 %490, 0
  br i1 %491, label %740, label %492
492:
  %493 = load i64, ptr %27, align 8
  store i64 0, ptr %27, align 8
  %494 = icmp eq i32 %460, %490
  br i1 %494, label %737, label %495
495:
  %496 = phi i64 [ %666, %699 ], [ 0, %492 ]
  %497 = phi i64 [ %702, %699 ], [ %461, %492 ]
  %498 = phi i32 [ %701, %699 ], [ %490, %492 ]
  %499 = zext i32 %498 to i64
  %500 = and i64 %497, 1
  %501 = and i64 %500, %499
  %502 = icmp eq i64 %501, 0
  br i1 %502, label %503, label %734
503:
  %504 = and i64 %499, 1
  %505 = icmp ne i64 %504, 0
  %506 = and i64 %499, 255
  %507 = icmp eq i64 %506, 10
  %508 = or i1 %505, %507
  %509 = and i64 %499, 2
  %510 = icmp eq i64 %509, 0
  %511 = select i1 %510, i64 4, i64 255
  %512 = and i64 %511, %499
  %513 = select i1 %508, i64 1, i64 %512
  %514 = icmp ne i64 %500, 0
  %515 = and i64 %497, 255
  %516 = icmp eq i64 %515, 10
  %517 = or i1 %514, %516
  %518 = and i64 %497, 2
  %519 = icmp eq i64 %518, 0
  %520 = select i1 %519, i64 4, i64 255
  %521 = and i64 %520, %497
  %522 = select i1 %517, i64 1, i64 %521
  %523 = icmp ne i64 %513, %522
  %524 = icmp eq i64 %513, 1
  %525 = or i1 %523, %524
  br i1 %525, label %526, label %543
526:
  %527 = icmp eq i64 %513, %522
  %528 = icmp eq i64 %513, 14
  %529 = or i1 %527, %528
  %530 = icmp eq i64 %522, 14
  %531 = or i1 %530, %529
  br i1 %531, label %533, label %532
532:
  store i64 1, ptr %27, align 8
  br label %533
533:
  %534 = phi i64 [ %496, %526 ], [ 1, %532 ]
  br i1 %524, label %540, label %535
535:
  %536 = icmp samesign ult i64 %513, 7
  br i1 %536, label %537, label %540
537:
  %538 = getelementptr inbounds nuw i64, ptr @1, i64 %513
  %539 = load i64, ptr %538, align 8
  br label %540
540:
  %541 = phi i64 [ %539, %537 ], [ 2, %533 ], [ 0, %535 ]
  %542 = icmp samesign ult i64 %522, 7
  br i1 %542, label %703, label %706
543:
  br i1 %510, label %544, label %734
544:
  %545 = phi i64 [ %534, %706 ], [ %496, %543 ]
  %546 = icmp eq i64 %513, 4
  %547 = load i64, ptr %16, align 8
  %548 = shl nuw nsw i64 %499, 1
  br i1 %546, label %551, label %549
549:
  %550 = shl nuw nsw i64 %497, 1
  br label %663
551:
  %552 = add i64 %547, 4
  %553 = add i64 %552, %548
  %554 = inttoptr i64 %553 to ptr
  %555 = load i32, ptr %554, align 4
  %556 = shl nuw nsw i64 %497, 1
  %557 = add i64 %552, %556
  %558 = inttoptr i64 %557 to ptr
  %559 = load i32, ptr %558, align 4
  %560 = icmp eq i32 %555, %559
  br i1 %560, label %663, label %561
561:
  %562 = add nsw i64 %547, %548
  %563 = add i64 %562, 4
  %564 = inttoptr i64 %563 to ptr
  %565 = load i32, ptr %564, align 4
  %566 = zext i32 %565 to i64
  %567 = shl nuw nsw i64 %566, 1
  %568 = add nsw i64 %567, %547
  %569 = add i64 %568, 4
  %570 = inttoptr i64 %569 to ptr
  %571 = load i32, ptr %570, align 4
  %572 = add nsw i64 %547, %556
  %573 = add i64 %572, 4
  %574 = inttoptr i64 %573 to ptr
  %575 = load i32, ptr %574, align 4
  %576 = zext i32 %575 to i64
  %577 = shl nuw nsw i64 %576, 1
  %578 = add nsw i64 %577, %547
  %579 = add i64 %578, 4
  %580 = inttoptr i64 %579 to ptr
  %581 = load i32, ptr %580, align 4
  %582 = icmp eq i32 %581, 6
  %583 = icmp eq i32 %571, 6
  %584 = and i1 %583, %582
  br i1 %584, label %663, label %585
585:
  %586 = inttoptr i64 %578 to ptr
  %587 = load i32, ptr %586, align 4
  %588 = icmp ult i32 %587, 2
  br i1 %588, label %623, label %589
589:
  %590 = and i64 %499, 5
  %591 = icmp eq i64 %590, 4
  br i1 %591, label %592, label %606
592:
  %593 = inttoptr i64 %562 to ptr
  %594 = load i32, ptr %593, align 4
  %595 = and i32 %594, 1
  %596 = icmp eq i32 %595, 0
  br i1 %596, label %606, label %597
597:
  %598 = xor i32 %594, %587
  %599 = icmp ult i32 %598, 2
  br i1 %599, label %600, label %623
600:
  %601 = add nsw i64 %578, 8
  %602 = inttoptr i64 %601 to ptr
  %603 = load i32, ptr %602, align 4
  %604 = and i32 %603, 1
  %605 = icmp eq i32 %604, 0
  br i1 %605, label %661, label %623
606:
  %607 = add nsw i64 %568, 8
  %608 = inttoptr i64 %607 to ptr
  %609 = load i32, ptr %608, align 4
  %610 = zext i32 %609 to i64
  %611 = and i32 %609, 1
  %612 = icmp ne i32 %611, 0
  %613 = and i64 %610, 255
  %614 = icmp eq i64 %613, 10
  %615 = or i1 %612, %614
  br i1 %615, label %623, label %616
616:
  %617 = and i32 %609, 2
  %618 = icmp eq i32 %617, 0
  %619 = select i1 %618, i64 4, i64 254
  %620 = and i64 %619, %610
  %621 = icmp ne i64 %620, 6
  %622 = or i1 %582, %621
  br i1 %622, label %623, label %661
623:
  %624 = inttoptr i64 %568 to ptr
  %625 = load i32, ptr %624, align 4
  %626 = icmp ult i32 %625, 2
  br i1 %626, label %663, label %627
627:
  %628 = and i64 %497, 7
  %629 = icmp eq i64 %628, 4
  br i1 %629, label %630, label %644
630:
  %631 = inttoptr i64 %572 to ptr
  %632 = load i32, ptr %631, align 4
  %633 = and i32 %632, 1
  %634 = icmp eq i32 %633, 0
  br i1 %634, label %644, label %635
635:
  %636 = xor i32 %632, %625
  %637 = icmp ult i32 %636, 2
  br i1 %637, label %638, label %663
638:
  %639 = add nsw i64 %568, 8
  %640 = inttoptr i64 %639 to ptr
  %641 = load i32, ptr %640, align 4
  %642 = and i32 %641, 1
  %643 = icmp eq i32 %642, 0
  br i1 %643, label %661, label %663
644:
  %645 = add nsw i64 %578, 8
  %646 = inttoptr i64 %645 to ptr
  %647 = load i32, ptr %646, align 4
  %648 = zext i32 %647 to i64
  %649 = and i32 %647, 1
  %650 = icmp ne i32 %649, 0
  %651 = and i64 %648, 255
  %652 = icmp eq i64 %651, 10
  %653 = or i1 %650, %652
  br i1 %653, label %663, label %654
654:
  %655 = and i32 %647, 2
  %656 = icmp eq i32 %655, 0
  %657 = select i1 %656, i64 4, i64 254
  %658 = and i64 %657, %648
  %659 = icmp eq i64 %658, 6
  br i1 %659, label %660, label %663
660:
  br i1 %583, label %663, label %661
661:
  store i64 1, ptr %27, align 8
  %662 = load i64, ptr %16, align 8
  br label %663
663:
  %664 = phi i64 [ %550, %549 ], [ %556, %644 ], [ %556, %654 ], [ %556, %623 ], [ %556, %635 ], [ %556, %561 ], [ %556, %660 ], [ %556, %661 ], [ %556, %551 ], [ %556, %638 ]
  %665 = phi i64 [ %547, %549 ], [ %547, %644 ], [ %547, %654 ], [ %547, %623 ], [ %547, %635 ], [ %547, %561 ], [ %547, %660 ], [ %662, %661 ], [ %547, %551 ], [ %547, %638 ]
  %666 = phi i64 [ %545, %549 ], [ %545, %644 ], [ %545, %654 ], [ %545, %623 ], [ %545, %635 ], [ %545, %561 ], [ %545, %660 ], [ 1, %661 ], [ %545, %551 ], [ %545, %638 ]
  %667 = phi i1 [ false, %549 ], [ true, %644 ], [ true, %654 ], [ true, %623 ], [ true, %635 ], [ true, %561 ], [ true, %660 ], [ true, %661 ], [ false, %551 ], [ true, %638 ]
  %668 = add nsw i64 %665, %548
  %669 = inttoptr i64 %668 to ptr
  %670 = load i32, ptr %669, align 4
  %671 = lshr i32 %670, 1
  %672 = zext nneg i32 %671 to i64
  %673 = add nsw i64 %665, %664
  %674 = inttoptr i64 %673 to ptr
  %675 = load i32, ptr %674, align 4
  %676 = lshr i32 %675, 1
  %677 = icmp eq i32 %671, %676
  br i1 %677, label %678, label %734
678:
  br i1 %667, label %679, label %687
679:
  %680 = add i64 %668, 4
  %681 = inttoptr i64 %680 to ptr
  %682 = load i32, ptr %681, align 4
  %683 = add i64 %673, 4
  %684 = inttoptr i64 %683 to ptr
  %685 = load i32, ptr %684, align 4
  %686 = icmp eq i32 %685, %682
  br i1 %686, label %734, label %699
687:
  %688 = add nsw i64 %668, 8
  %689 = add nsw i64 %673, 8
  br label %712
690:
  %691 = shl i64 %732, 2
  %692 = add i64 %691, %688
  %693 = inttoptr i64 %692 to ptr
  %694 = load i32, ptr %693, align 4
  %695 = add i64 %691, %689
  %696 = inttoptr i64 %695 to ptr
  %697 = load i32, ptr %696, align 4
  %698 = icmp eq i32 %694, %697
  br i1 %698, label %734, label %699
699:
  %700 = phi i32 [ %697, %690 ], [ %685, %679 ]
  %701 = phi i32 [ %694, %690 ], [ %682, %679 ]
  %702 = zext i32 %700 to i64
  br label %495
703:
  %704 = getelementptr inbounds nuw i64, ptr @2, i64 %522
  %705 = load i64, ptr %704, align 8
  br label %706
706:
  %707 = phi i64 [ 0, %540 ], [ %705, %703 ]
  %708 = icmp eq i64 %541, %707
  %709 = xor i1 %524, true
  %710 = and i1 %708, %709
  %711 = and i1 %510, %710
  br i1 %711, label %544, label %734
712:
  %713 = phi i64 [ 0, %687 ], [ %729, %728 ]
  %714 = shl nsw i64 %713, 2
  %715 = add nsw i64 %714, %688
  %716 = add nsw i64 %714, %689
  %717 = inttoptr i64 %715 to ptr
  %718 = load <8 x i32>, ptr %717, align 4
  %719 = inttoptr i64 %716 to ptr
  %720 = load <8 x i32>, ptr %719, align 4
  %721 = icmp ne <8 x i32> %718, %720
  %722 = bitcast <8 x i1> %721 to i8
  %723 = icmp eq i8 %722, 0
  br i1 %723, label %728, label %724
724:
  %725 = tail call i8 @llvm.cttz.i8(i8 %722, i1 true)
  %726 = zext nneg i8 %725 to i64
  %727 = or disjoint i64 %713, %726
  br label %731
728:
  %729 = add nuw nsw i64 %713, 8
  %730 = icmp samesign ult i64 %729, %672
  br i1 %730, label %712, label %731
731:
  %732 = phi i64 [ %727, %724 ], [ %729, %728 ]
  %733 = icmp slt i64 %732, %672
  br i1 %733, label %690, label %734
734:
  %735 = phi i64 [ %666, %679 ], [ %496, %495 ], [ %496, %543 ], [ %666, %663 ], [ %666, %731 ], [ %666, %690 ], [ %534, %706 ]
  %736 = icmp eq i64 %735, 0
  br label %737
737:
  %738 = phi i1 [ true, %492 ], [ %736, %734 ]
  store i64 %493, ptr %27, align 8
  %739 = icmp eq i64 %757, 1023
  br i1 %739, label %748, label %742
740:
  %741 = icmp eq i64 %757, 1023
  br i1 %741, label %744, label %742
742:
  %743 = phi i1 [ %738, %737 ], [ false, %746 ], [ true, %740 ]
  br label %754
744:
  %745 = add i32 %484, 1
  store i32 %745, ptr %113, align 4
  store i32 %460, ptr %480, align 4
  br label %752
746:
  %747 = icmp eq i64 %757, 1023
  br i1 %747, label %767, label %742
748:
  %749 = add i32 %484, 1
  %750 = select i1 %738, i32 %749, i32 512
  store i32 %750, ptr %113, align 4
  %751 = select i1 %738, i32 %460, i32 0
  store i32 %751, ptr %480, align 4
  br i1 %738, label %752, label %769
752:
  %753 = icmp eq i64 %454, %65
  br i1 %753, label %144, label %452
754:
  %755 = phi i1 [ %485, %483 ], [ %743, %742 ]
  %756 = phi i64 [ 0, %483 ], [ %757, %742 ]
  %757 = add nuw nsw i64 %756, 1
  br i1 %755, label %486, label %746
758:
  %759 = icmp eq i64 %477, 0
  %760 = add nsw i64 %477, -1
  %761 = select i1 %759, i64 1022, i64 %760
  %762 = shl i64 %761, 2
  %763 = add i64 %762, %111
  %764 = inttoptr i64 %763 to ptr
  %765 = load i32, ptr %764, align 4
  %766 = icmp eq i32 %765, %460
  br i1 %766, label %752, label %476
767:
  %768 = phi ptr [ %167, %433 ], [ %480, %746 ]
  store i32 512, ptr %113, align 4
  store i32 0, ptr %768, align 4
  br label %769
769:
  %770 = load i64, ptr %16, align 8
  %771 = add i64 %25, 8
  %772 = add i64 %771, %770
  call fastcc void @4(ptr %5, i64 %0, i64 %772, i64 %65, i64 %781)
  br label %825
773:
  %774 = add nuw nsw i64 %29, 1
  %775 = shl i64 %29, 2
  %776 = load i64, ptr %16, align 8
  %777 = add i64 %24, %775
  %778 = add i64 %777, %776
  %779 = inttoptr i64 %778 to ptr
  %780 = load i32, ptr %779, align 4
  %781 = zext i32 %780 to i64
  %782 = add nsw i64 %776, %25
  %783 = add nsw i64 %782, 8
  %784 = inttoptr i64 %782 to ptr
  %785 = load i32, ptr %784, align 4
  %786 = lshr i32 %785, 1
  %787 = zext nneg i32 %786 to i64
  %788 = icmp ult i32 %785, 258
  br i1 %788, label %789, label %808
789:
  %790 = insertelement <8 x i32> poison, i32 %780, i64 0
  %791 = shufflevector <8 x i32> %790, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %792
792:
  %793 = phi i64 [ %806, %805 ], [ 0, %789 ]
  %794 = shl nsw i64 %793, 2
  %795 = add nsw i64 %794, %783
  %796 = inttoptr i64 %795 to ptr
  %797 = load <8 x i32>, ptr %796, align 4
  %798 = icmp eq <8 x i32> %797, %791
  %799 = bitcast <8 x i1> %798 to i8
  %800 = icmp eq i8 %799, 0
  br i1 %800, label %805, label %801
801:
  %802 = tail call i8 @llvm.cttz.i8(i8 %799, i1 true)
  %803 = zext nneg i8 %802 to i64
  %804 = or disjoint i64 %793, %803
  br label %818
805:
  %806 = add nuw nsw i64 %793, 8
  %807 = icmp samesign ult i64 %806, %787
  br i1 %807, label %792, label %818
808:
  %809 = load i64, ptr %27, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %783, i64 %787, i64 %781)
  %810 = load i64, ptr %4, align 8
  store i64 %809, ptr %27, align 8
  %811 = icmp slt i64 %810, %787
  br i1 %811, label %812, label %821
812:
  %813 = shl i64 %810, 2
  %814 = add i64 %813, %783
  %815 = inttoptr i64 %814 to ptr
  %816 = load i32, ptr %815, align 4
  %817 = icmp eq i32 %780, %816
  br i1 %817, label %822, label %821
818:
  %819 = phi i64 [ %804, %801 ], [ %806, %805 ]
  %820 = icmp slt i64 %819, %787
  br i1 %820, label %822, label %821
821:
  br label %31
822:
  %823 = phi i64 [ %810, %812 ], [ %819, %818 ]
  %824 = icmp slt i64 %823, 0
  br i1 %824, label %31, label %28
825:
  %826 = phi i64 [ 0, %443 ], [ 0, %9 ], [ 0, %431 ], [ 0, %148 ], [ 0, %53 ], [ 0, %56 ], [ 0, %59 ], [ 0, %769 ], [ 0, %435 ], [ 1, %28 ]
  ret i64 %826
}
define i64 @select(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = and i64 %1, 7
  %8 = icmp ne i64 %7, 0
  %9 = icmp eq i64 %1, 0
  %10 = or i1 %9, %8
  br i1 %10, label %11, label %16
11:
  %12 = icmp ne i64 %7, 1
  %13 = icmp eq i64 %4, 0
  %14 = select i1 %12, i1 true, i1 %13
  %15 = select i1 %14, i64 0, i64 %1
  br label %435
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = shl nsw i64 %1, 1
  %20 = load i64, ptr %18, align 8
  %21 = add nsw i64 %20, %19
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = icmp ult i32 %23, 2
  br i1 %24, label %435, label %25
25:
  %26 = shl i64 %3, 32
  %27 = or i64 %26, %1
  %28 = add nsw i64 %0, 35652096
  %29 = xor i64 %27, -7046029254386353131
  %30 = zext i64 %29 to i128
  %31 = xor i64 %2, -2960836687051489901
  %32 = zext i64 %31 to i128
  %33 = mul nuw i128 %30, %32
  %34 = lshr i128 %33, 64
  %35 = xor i128 %34, %33
  %36 = trunc i128 %35 to i64
  %37 = and i64 %36, 262128
  %38 = add nsw i64 %28, %37
  %39 = add i64 %38, 8
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %38 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = and i64 %41, 4294967295
  %45 = icmp ne i64 %43, %27
  %46 = icmp ne i64 %44, %2
  %47 = or i1 %45, %46
  %48 = lshr i64 %41, 32
  %49 = icmp eq i64 %48, 0
  %50 = or i1 %49, %47
  br i1 %50, label %51, label %435
51:
  %52 = add i64 %0, 48
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = and i64 %3, 1
  %56 = icmp ne i64 %55, 0
  %57 = and i64 %3, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %3, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %3
  %64 = select i1 %59, i64 1, i64 %63
  %65 = add nsw i64 %21, 8
  %66 = lshr i32 %23, 1
  %67 = zext nneg i32 %66 to i64
  %68 = trunc i64 %2 to i32
  %69 = insertelement <8 x i32> poison, i32 %68, i64 0
  %70 = shufflevector <8 x i32> %69, <8 x i32> poison, <8 x i32> zeroinitializer
  %71 = icmp eq i64 %3, 0
  %72 = icmp eq i64 %64, 14
  %73 = and i64 %3, 3
  %74 = icmp eq i64 %73, 0
  %75 = add i64 %0, 40
  %76 = inttoptr i64 %75 to ptr
  br label %411
77:
  %78 = add i64 %423, 4
  %79 = inttoptr i64 %78 to ptr
  %80 = load i32, ptr %79, align 4
  %81 = zext i32 %80 to i64
  %82 = icmp eq i64 %414, %81
  br i1 %82, label %111, label %83
83:
  %84 = load i64, ptr %18, align 8
  %85 = shl nuw nsw i64 %81, 1
  %86 = add nsw i64 %84, %85
  %87 = add nsw i64 %86, 8
  %88 = inttoptr i64 %86 to ptr
  %89 = load i32, ptr %88, align 4
  %90 = lshr i32 %89, 1
  %91 = zext nneg i32 %90 to i64
  br label %92
92:
  %93 = phi i64 [ 0, %83 ], [ %106, %105 ]
  %94 = shl nsw i64 %93, 2
  %95 = add nsw i64 %87, %94
  %96 = inttoptr i64 %95 to ptr
  %97 = load <8 x i32>, ptr %96, align 4
  %98 = icmp eq <8 x i32> %97, %70
  %99 = bitcast <8 x i1> %98 to i8
  %100 = icmp eq i8 %99, 0
  br i1 %100, label %105, label %101
101:
  %102 = tail call i8 @llvm.cttz.i8(i8 %99, i1 true)
  %103 = zext nneg i8 %102 to i64
  %104 = or disjoint i64 %93, %103
  br label %108
105:
  %106 = add nuw nsw i64 %93, 8
  %107 = icmp samesign ult i64 %106, %91
  br i1 %107, label %92, label %108
108:
  %109 = phi i64 [ %104, %101 ], [ %106, %105 ]
  %110 = icmp slt i64 %109, %91
  br i1 %110, label %111, label %386
111:
  %112 = phi i64 [ %414, %77 ], [ %81, %108 ]
  %113 = phi i64 [ %413, %77 ], [ %109, %108 ]
  %114 = icmp sgt i64 %113, -1
  br i1 %114, label %115, label %386
115:
  %116 = add nsw i64 %423, 8
  %117 = shl i64 %113, 2
  %118 = add i64 %116, %117
  %119 = inttoptr i64 %118 to ptr
  %120 = load i32, ptr %119, align 4
  %121 = zext i32 %120 to i64
  %122 = icmp eq i32 %120, 0
  %123 = select i1 %122, i1 true, i1 %71
  br i1 %123, label %386, label %124
124:
  %125 = and i64 %121, 1
  %126 = icmp ne i64 %125, 0
  %127 = and i64 %121, 255
  %128 = icmp eq i64 %127, 10
  %129 = or i1 %126, %128
  %130 = and i64 %121, 2
  %131 = icmp eq i64 %130, 0
  %132 = select i1 %131, i64 4, i64 255
  %133 = and i64 %132, %121
  %134 = select i1 %129, i64 1, i64 %133
  %135 = icmp eq i64 %134, %64
  %136 = icmp eq i64 %134, 14
  %137 = or i1 %135, %136
  %138 = or i1 %72, %137
  br i1 %138, label %139, label %386
139:
  br i1 %74, label %140, label %395
140:
  %141 = load i64, ptr %76, align 8
  store i64 0, ptr %76, align 8
  %142 = icmp eq i64 %3, %121
  br i1 %142, label %143, label %144
143:
  store i64 %141, ptr %76, align 8
  br label %395
144:
  %145 = phi i64 [ %314, %347 ], [ 0, %140 ]
  %146 = phi i64 [ %351, %347 ], [ %121, %140 ]
  %147 = phi i64 [ %350, %347 ], [ %3, %140 ]
  %148 = and i64 %146, 1
  %149 = and i64 %148, %147
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %151, label %383
151:
  %152 = icmp ne i64 %148, 0
  %153 = and i64 %146, 255
  %154 = icmp eq i64 %153, 10
  %155 = or i1 %152, %154
  %156 = and i64 %146, 2
  %157 = icmp eq i64 %156, 0
  %158 = select i1 %157, i64 4, i64 255
  %159 = and i64 %158, %146
  %160 = select i1 %155, i64 1, i64 %159
  %161 = and i64 %147, 1
  %162 = icmp ne i64 %161, 0
  %163 = and i64 %147, 255
  %164 = icmp eq i64 %163, 10
  %165 = or i1 %162, %164
  %166 = and i64 %147, 2
  %167 = icmp eq i64 %166, 0
  %168 = select i1 %167, i64 4, i64 255
  %169 = and i64 %168, %147
  %170 = select i1 %165, i64 1, i64 %169
  %171 = icmp ne i64 %160, %170
  %172 = icmp eq i64 %160, 1
  %173 = or i1 %172, %171
  br i1 %173, label %174, label %191
174:
  %175 = icmp eq i64 %160, %170
  %176 = icmp eq i64 %160, 14
  %177 = or i1 %176, %175
  %178 = icmp eq i64 %170, 14
  %179 = or i1 %178, %177
  br i1 %179, label %181, label %180
180:
  store i64 1, ptr %76, align 8
  br label %181
181:
  %182 = phi i64 [ %145, %174 ], [ 1, %180 ]
  br i1 %172, label %188, label %183
183:
  %184 = icmp samesign ult i64 %160, 7
  br i1 %184, label %185, label %188
185:
  %186 = getelementptr inbounds nuw i64, ptr @1, i64 %160
  %187 = load i64, ptr %186, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %185 ], [ 2, %181 ], [ 0, %183 ]
  %190 = icmp samesign ult i64 %170, 7
  br i1 %190, label %352, label %355
191:
  br i1 %157, label %192, label %383
192:
  %193 = phi i64 [ %182, %355 ], [ %145, %191 ]
  %194 = icmp eq i64 %160, 4
  %195 = load i64, ptr %18, align 8
  %196 = shl nuw nsw i64 %146, 1
  br i1 %194, label %199, label %197
197:
  %198 = shl nsw i64 %147, 1
  br label %311
199:
  %200 = add i64 %195, 4
  %201 = add i64 %200, %196
  %202 = inttoptr i64 %201 to ptr
  %203 = load i32, ptr %202, align 4
  %204 = shl nsw i64 %147, 1
  %205 = add i64 %200, %204
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = icmp eq i32 %203, %207
  br i1 %208, label %311, label %209
209:
  %210 = add nsw i64 %195, %196
  %211 = add i64 %210, 4
  %212 = inttoptr i64 %211 to ptr
  %213 = load i32, ptr %212, align 4
  %214 = zext i32 %213 to i64
  %215 = shl nuw nsw i64 %214, 1
  %216 = add nsw i64 %215, %195
  %217 = add i64 %216, 4
  %218 = inttoptr i64 %217 to ptr
  %219 = load i32, ptr %218, align 4
  %220 = add nsw i64 %195, %204
  %221 = add i64 %220, 4
  %222 = inttoptr i64 %221 to ptr
  %223 = load i32, ptr %222, align 4
  %224 = zext i32 %223 to i64
  %225 = shl nuw nsw i64 %224, 1
  %226 = add nsw i64 %225, %195
  %227 = add i64 %226, 4
  %228 = inttoptr i64 %227 to ptr
  %229 = load i32, ptr %228, align 4
  %230 = icmp eq i32 %229, 6
  %231 = icmp eq i32 %219, 6
  %232 = and i1 %231, %230
  br i1 %232, label %311, label %233
233:
  %234 = inttoptr i64 %226 to ptr
  %235 = load i32, ptr %234, align 4
  %236 = icmp ult i32 %235, 2
  br i1 %236, label %271, label %237
237:
  %238 = and i64 %146, 5
  %239 = icmp eq i64 %238, 4
  br i1 %239, label %240, label %254
240:
  %241 = inttoptr i64 %210 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = and i32 %242, 1
  %244 = icmp eq i32 %243, 0
  br i1 %244, label %254, label %245
245:
  %246 = xor i32 %242, %235
  %247 = icmp ult i32 %246, 2
  br i1 %247, label %248, label %271
248:
  %249 = add nsw i64 %226, 8
  %250 = inttoptr i64 %249 to ptr
  %251 = load i32, ptr %250, align 4
  %252 = and i32 %251, 1
  %253 = icmp eq i32 %252, 0
  br i1 %253, label %309, label %271
254:
  %255 = add nsw i64 %216, 8
  %256 = inttoptr i64 %255 to ptr
  %257 = load i32, ptr %256, align 4
  %258 = zext i32 %257 to i64
  %259 = and i32 %257, 1
  %260 = icmp ne i32 %259, 0
  %261 = and i64 %258, 255
  %262 = icmp eq i64 %261, 10
  %263 = or i1 %260, %262
  br i1 %263, label %271, label %264
264:
  %265 = and i32 %257, 2
  %266 = icmp eq i32 %265, 0
  %267 = select i1 %266, i64 4, i64 254
  %268 = and i64 %267, %258
  %269 = icmp ne i64 %268, 6
  %270 = or i1 %230, %269
  br i1 %270, label %271, label %309
271:
  %272 = inttoptr i64 %216 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = icmp ult i32 %273, 2
  br i1 %274, label %311, label %275
275:
  %276 = and i64 %147, 7
  %277 = icmp eq i64 %276, 4
  br i1 %277, label %278, label %292
278:
  %279 = inttoptr i64 %220 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = and i32 %280, 1
  %282 = icmp eq i32 %281, 0
  br i1 %282, label %292, label %283
283:
  %284 = xor i32 %280, %273
  %285 = icmp ult i32 %284, 2
  br i1 %285, label %286, label %311
286:
  %287 = add nsw i64 %216, 8
  %288 = inttoptr i64 %287 to ptr
  %289 = load i32, ptr %288, align 4
  %290 = and i32 %289, 1
  %291 = icmp eq i32 %290, 0
  br i1 %291, label %309, label %311
292:
  %293 = add nsw i64 %226, 8
  %294 = inttoptr i64 %293 to ptr
  %295 = load i32, ptr %294, align 4
  %296 = zext i32 %295 to i64
  %297 = and i32 %295, 1
  %298 = icmp ne i32 %297, 0
  %299 = and i64 %296, 255
  %300 = icmp eq i64 %299, 10
  %301 = or i1 %298, %300
  br i1 %301, label %311, label %302
302:
  %303 = and i32 %295, 2
  %304 = icmp eq i32 %303, 0
  %305 = select i1 %304, i64 4, i64 254
  %306 = and i64 %305, %296
  %307 = icmp eq i64 %306, 6
  br i1 %307, label %308, label %311
308:
  br i1 %231, label %311, label %309
309:
  store i64 1, ptr %76, align 8
  %310 = load i64, ptr %18, align 8
  br label %311
311:
  %312 = phi i64 [ %198, %197 ], [ %204, %292 ], [ %204, %302 ], [ %204, %271 ], [ %204, %283 ], [ %204, %209 ], [ %204, %308 ], [ %204, %309 ], [ %204, %199 ], [ %204, %286 ]
  %313 = phi i64 [ %195, %197 ], [ %195, %292 ], [ %195, %302 ], [ %195, %271 ], [ %195, %283 ], [ %195, %209 ], [ %195, %308 ], [ %310, %309 ], [ %195, %199 ], [ %195, %286 ]
  %314 = phi i64 [ %193, %197 ], [ %193, %292 ], [ %193, %302 ], [ %193, %271 ], [ %193, %283 ], [ %193, %209 ], [ %193, %308 ], [ 1, %309 ], [ %193, %199 ], [ %193, %286 ]
  %315 = phi i1 [ false, %197 ], [ true, %292 ], [ true, %302 ], [ true, %271 ], [ true, %283 ], [ true, %209 ], [ true, %308 ], [ true, %309 ], [ false, %199 ], [ true, %286 ]
  %316 = add nsw i64 %313, %196
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = lshr i32 %318, 1
  %320 = zext nneg i32 %319 to i64
  %321 = add nsw i64 %313, %312
  %322 = inttoptr i64 %321 to ptr
  %323 = load i32, ptr %322, align 4
  %324 = lshr i32 %323, 1
  %325 = icmp eq i32 %319, %324
  br i1 %325, label %326, label %383
326:
  br i1 %315, label %327, label %335
327:
  %328 = add i64 %316, 4
  %329 = inttoptr i64 %328 to ptr
  %330 = load i32, ptr %329, align 4
  %331 = add i64 %321, 4
  %332 = inttoptr i64 %331 to ptr
  %333 = load i32, ptr %332, align 4
  %334 = icmp eq i32 %330, %333
  br i1 %334, label %383, label %347
335:
  %336 = add nsw i64 %316, 8
  %337 = add nsw i64 %321, 8
  br label %361
338:
  %339 = shl i64 %381, 2
  %340 = add i64 %339, %336
  %341 = inttoptr i64 %340 to ptr
  %342 = load i32, ptr %341, align 4
  %343 = add i64 %339, %337
  %344 = inttoptr i64 %343 to ptr
  %345 = load i32, ptr %344, align 4
  %346 = icmp eq i32 %342, %345
  br i1 %346, label %383, label %347
347:
  %348 = phi i32 [ %342, %338 ], [ %330, %327 ]
  %349 = phi i32 [ %345, %338 ], [ %333, %327 ]
  %350 = zext i32 %349 to i64
  %351 = zext i32 %348 to i64
  br label %144
352:
  %353 = getelementptr inbounds nuw i64, ptr @2, i64 %170
  %354 = load i64, ptr %353, align 8
  br label %355
355:
  %356 = phi i64 [ 0, %188 ], [ %354, %352 ]
  %357 = icmp eq i64 %189, %356
  %358 = xor i1 %172, true
  %359 = and i1 %357, %358
  %360 = and i1 %157, %359
  br i1 %360, label %192, label %383
361:
  %362 = phi i64 [ 0, %335 ], [ %378, %377 ]
  %363 = shl nsw i64 %362, 2
  %364 = add nsw i64 %363, %336
  %365 = add nsw i64 %363, %337
  %366 = inttoptr i64 %364 to ptr
  %367 = load <8 x i32>, ptr %366, align 4
  %368 = inttoptr i64 %365 to ptr
  %369 = load <8 x i32>, ptr %368, align 4
  %370 = icmp ne <8 x i32> %367, %369
  %371 = bitcast <8 x i1> %370 to i8
  %372 = icmp eq i8 %371, 0
  br i1 %372, label %377, label %373
373:
  %374 = tail call i8 @llvm.cttz.i8(i8 %371, i1 true)
  %375 = zext nneg i8 %374 to i64
  %376 = or disjoint i64 %362, %375
  br label %380
377:
  %378 = add nuw nsw i64 %362, 8
  %379 = icmp samesign ult i64 %378, %320
  br i1 %379, label %361, label %380
380:
  %381 = phi i64 [ %376, %373 ], [ %378, %377 ]
  %382 = icmp slt i64 %381, %320
  br i1 %382, label %338, label %383
383:
  %384 = phi i64 [ %182, %355 ], [ %314, %338 ], [ %314, %380 ], [ %314, %311 ], [ %145, %191 ], [ %145, %144 ], [ %314, %327 ]
  %385 = icmp eq i64 %384, 0
  store i64 %141, ptr %76, align 8
  br i1 %385, label %395, label %388
386:
  %387 = load i64, ptr %76, align 8
  br label %388
388:
  %389 = phi i64 [ %387, %386 ], [ %141, %383 ]
  %390 = or disjoint i64 %1, 1
  %391 = icmp eq i64 %389, 0
  br i1 %391, label %392, label %435
392:
  store i64 %27, ptr %42, align 8
  %393 = shl i64 %390, 32
  %394 = or i64 %393, %2
  store i64 %394, ptr %40, align 8
  br label %435
395:
  %396 = shl i64 %412, 2
  %397 = add i64 %396, %54
  %398 = inttoptr i64 %397 to ptr
  store i32 %420, ptr %398, align 4
  %399 = icmp eq i64 %3, %121
  %400 = zext i1 %399 to i64
  %401 = add nuw nsw i64 %412, %400
  %402 = icmp eq i64 %416, %67
  br i1 %402, label %403, label %411
403:
  %404 = icmp eq i64 %401, %67
  br i1 %404, label %405, label %426
405:
  %406 = load i64, ptr %76, align 8
  %407 = icmp eq i64 %406, 0
  br i1 %407, label %408, label %435
408:
  store i64 %27, ptr %42, align 8
  %409 = shl i64 %1, 32
  %410 = or i64 %2, %409
  store i64 %410, ptr %40, align 8
  br label %435
411:
  %412 = phi i64 [ 0, %51 ], [ %401, %395 ]
  %413 = phi i64 [ -1, %51 ], [ %113, %395 ]
  %414 = phi i64 [ 0, %51 ], [ %112, %395 ]
  %415 = phi i64 [ 0, %51 ], [ %416, %395 ]
  %416 = add nuw nsw i64 %415, 1
  %417 = shl i64 %415, 2
  %418 = add i64 %65, %417
  %419 = inttoptr i64 %418 to ptr
  %420 = load i32, ptr %419, align 4
  %421 = zext i32 %420 to i64
  %422 = shl nuw nsw i64 %421, 1
  %423 = add nsw i64 %422, %20
  %424 = and i64 %421, 7
  %425 = icmp eq i64 %424, 4
  br i1 %425, label %77, label %386
426:
  %427 = shl nsw i64 %401, 2
  %428 = add nsw i64 %427, %54
  store i64 %428, ptr %53, align 8
  store i64 0, ptr %6, align 8
  call fastcc void @8(ptr %6, i64 %0, i64 %54, i64 0)
  %429 = load i64, ptr %6, align 8
  %430 = load i64, ptr %76, align 8
  %431 = icmp eq i64 %430, 0
  br i1 %431, label %432, label %435
432:
  store i64 %27, ptr %42, align 8
  %433 = shl i64 %429, 32
  %434 = or i64 %433, %2
  store i64 %434, ptr %40, align 8
  br label %435
435:
  %436 = phi i64 [ %1, %408 ], [ %390, %392 ], [ %48, %25 ], [ %1, %16 ], [ %15, %11 ], [ %390, %388 ], [ %1, %405 ], [ %429, %426 ], [ %429, %432 ]
  ret i64 %436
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
  call fastcc void @5(ptr %3, i64 %0, i64 %14, i64 0)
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
define internal fastcc void @14(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @8(ptr %5, i64 %1, i64 %27, i64 0)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %52, i64 0)
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %0, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %65, label %68
61:
  %62 = phi i64 [ 0, %48 ], [ %63, %61 ]
  %63 = add nuw nsw i64 %62, 1
  call fastcc void @14(ptr %3, i64 %0, i64 %1, i64 %62)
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
  %6 = shl i64 %1, 32
  %7 = or i64 %2, %6
  %8 = icmp eq i64 %1, 0
  br i1 %8, label %46, label %9
9:
  %10 = add nsw i64 %0, 35652096
  %11 = xor i64 %7, -7046029254386353131
  %12 = zext i64 %11 to i128
  %13 = mul nuw i128 %12, 15485907386658061737
  %14 = lshr i128 %13, 64
  %15 = xor i128 %14, %13
  %16 = trunc i128 %15 to i64
  %17 = and i64 %16, 262128
  %18 = add nsw i64 %10, %17
  %19 = add i64 %18, 8
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = inttoptr i64 %18 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = and i64 %21, 4294967295
  %25 = icmp ne i64 %23, %7
  %26 = icmp ne i64 %24, 58
  %27 = or i1 %25, %26
  %28 = lshr i64 %21, 32
  %29 = icmp eq i64 %28, 0
  %30 = or i1 %29, %27
  br i1 %30, label %31, label %94
31:
  %32 = and i64 %1, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %2, 7
  %35 = icmp eq i64 %34, 0
  %36 = select i1 %33, i1 %35, i1 false
  br i1 %36, label %37, label %46
37:
  %38 = add i64 %0, 32
  %39 = inttoptr i64 %38 to ptr
  %40 = shl nsw i64 %2, 1
  %41 = load i64, ptr %39, align 8
  %42 = add nsw i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = icmp ugt i32 %44, 123
  br i1 %45, label %46, label %51
46:
  %47 = add i64 %0, 40
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %48, align 8
  br label %94
51:
  %52 = lshr i32 %44, 1
  %53 = zext nneg i32 %52 to i64
  %54 = add i64 %0, 48
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = ashr i64 %6, 33
  %58 = icmp slt i64 %57, 0
  %59 = icmp sgt i64 %57, %53
  %60 = select i1 %58, i1 true, i1 %59
  br i1 %60, label %71, label %77
61:
  %62 = phi i64 [ 0, %77 ], [ %82, %80 ]
  %63 = phi i64 [ %79, %77 ], [ %81, %80 ]
  %64 = phi i64 [ 1, %77 ], [ %88, %80 ]
  %65 = icmp sgt i64 %63, 0
  br i1 %65, label %80, label %90
66:
  %67 = add i64 %0, 40
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = or i64 %69, 1
  store i64 %70, ptr %68, align 8
  br label %94
71:
  store i64 0, ptr %5, align 8
  call fastcc void @8(ptr %5, i64 %0, i64 %56, i64 0)
  %72 = load i64, ptr %5, align 8
  %73 = add i64 %0, 40
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %75, 0
  br i1 %76, label %91, label %94
77:
  %78 = sub nsw i64 %53, %57
  %79 = tail call i64 @llvm.smin.i64(i64 %78, i64 %57)
  br label %61
80:
  %81 = add nsw i64 %63, -1
  %82 = add nuw nsw i64 %62, 1
  %83 = sub nsw i64 %53, %62
  %84 = mul nsw i64 %64, %83
  %85 = sdiv i64 %84, %82
  %86 = srem i64 %84, %82
  %87 = ashr i64 %86, 63
  %88 = add i64 %87, %85
  %89 = icmp sgt i64 %88, 16777216
  br i1 %89, label %66, label %61
90:
  call fastcc void @14(ptr %4, i64 %0, i64 %2, i64 %57)
  br label %71
91:
  store i64 %7, ptr %22, align 8
  %92 = shl i64 %72, 32
  %93 = or disjoint i64 %92, 58
  store i64 %93, ptr %20, align 8
  br label %94
94:
  %95 = phi i64 [ %28, %9 ], [ 0, %66 ], [ 0, %46 ], [ %72, %71 ], [ %72, %91 ]
  ret i64 %95
}
define internal fastcc void @15(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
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
  call fastcc void @8(ptr %6, i64 %1, i64 %51, i64 0)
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
  call fastcc void @8(ptr %5, i64 %1, i64 %78, i64 %3)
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
  call fastcc void @15(ptr %4, i64 %0, i64 %1, i64 %2)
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
  call fastcc void @15(ptr %4, i64 %0, i64 %40, i64 %1)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %1, i64 %2)
  %13 = load i64, ptr %4, align 8
  br label %14
14:
  %15 = phi i64 [ 0, %9 ], [ %13, %12 ]
  ret i64 %15
}
define internal fastcc void @16(ptr noalias nonnull writeonly initializes((0, 8)) %0, i64 %1, i64 %2) nounwind {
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
  call fastcc void @10(ptr %5, i64 %1, i64 3, i64 %12)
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
  call fastcc void @8(ptr %4, i64 %1, i64 %2, i64 %19)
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
  call fastcc void @10(ptr %4, i64 %0, i64 3, i64 %11)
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
  call fastcc void @8(ptr %3, i64 %0, i64 %1, i64 %18)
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
  call fastcc void @10(ptr %5, i64 %0, i64 3, i64 5)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %32, i64 %45)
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
  call fastcc void @8(ptr %5, i64 %0, i64 %47, i64 %84)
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
  call fastcc void @8(ptr %5, i64 %0, i64 %32, i64 0)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %32, i64 %36)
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
  br i1 %30, label %31, label %371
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
  br label %371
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
  call fastcc void @12(ptr %6, i64 %0, i64 %51, i64 %57)
  %58 = load i64, ptr %6, align 8
  %59 = add i64 %0, 40
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = icmp eq i64 %61, 0
  br i1 %62, label %63, label %371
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
  br i1 %72, label %350, label %356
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
  %83 = shl nsw i64 %58, 1
  %84 = add nsw i64 %67, %83
  %85 = add nsw i64 %84, 8
  %86 = inttoptr i64 %84 to ptr
  %87 = load i32, ptr %86, align 4
  %88 = lshr i32 %87, 1
  %89 = zext nneg i32 %88 to i64
  %90 = icmp ult i32 %87, 258
  br i1 %90, label %91, label %110
91:
  %92 = insertelement <8 x i32> poison, i32 %82, i64 0
  %93 = shufflevector <8 x i32> %92, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %94
94:
  %95 = phi i64 [ %108, %107 ], [ 0, %91 ]
  %96 = shl nsw i64 %95, 2
  %97 = add nsw i64 %96, %85
  %98 = inttoptr i64 %97 to ptr
  %99 = load <8 x i32>, ptr %98, align 4
  %100 = icmp eq <8 x i32> %99, %93
  %101 = bitcast <8 x i1> %100 to i8
  %102 = icmp eq i8 %101, 0
  br i1 %102, label %107, label %103
103:
  %104 = tail call i8 @llvm.cttz.i8(i8 %101, i1 true)
  %105 = zext nneg i8 %104 to i64
  %106 = or disjoint i64 %95, %105
  br label %124
107:
  %108 = add nuw nsw i64 %95, 8
  %109 = icmp samesign ult i64 %108, %89
  br i1 %109, label %94, label %124
110:
  %111 = zext i32 %82 to i64
  store i64 0, ptr %4, align 8
  call fastcc void @4(ptr %4, i64 %0, i64 %85, i64 %89, i64 %111)
  %112 = load i64, ptr %4, align 8
  store i64 0, ptr %60, align 8
  %113 = icmp slt i64 %112, %89
  br i1 %113, label %114, label %122
114:
  %115 = shl i64 %112, 2
  %116 = add i64 %115, %85
  %117 = inttoptr i64 %116 to ptr
  %118 = load i32, ptr %117, align 4
  %119 = icmp eq i32 %82, %118
  br i1 %119, label %120, label %122
120:
  %121 = load i64, ptr %65, align 8
  br label %128
122:
  %123 = load i64, ptr %65, align 8
  br label %140
124:
  %125 = phi i64 [ %106, %103 ], [ %108, %107 ]
  %126 = icmp slt i64 %125, %89
  %127 = select i1 %126, i64 %125, i64 -1
  br label %128
128:
  %129 = phi i64 [ %66, %124 ], [ %121, %120 ]
  %130 = phi i64 [ %127, %124 ], [ %112, %120 ]
  %131 = add nuw i64 %130, 7
  %132 = lshr i64 %131, 3
  %133 = icmp slt i64 %130, 1
  %134 = icmp eq i64 %132, 0
  %135 = select i1 %133, i1 true, i1 %134
  br i1 %135, label %140, label %136
136:
  %137 = load i64, ptr %44, align 8
  %138 = add i64 %52, 8
  %139 = add i64 %138, %137
  br label %167
140:
  %141 = phi i64 [ %123, %122 ], [ %129, %128 ], [ %129, %167 ]
  %142 = phi i64 [ -1, %122 ], [ %130, %128 ], [ %130, %167 ]
  %143 = shl nsw i64 %142, 2
  %144 = add nsw i64 %143, %141
  store i64 %144, ptr %65, align 8
  %145 = load i64, ptr %44, align 8
  %146 = add i64 %46, 8
  %147 = add i64 %146, %145
  %148 = inttoptr i64 %147 to ptr
  %149 = load i32, ptr %148, align 4
  %150 = inttoptr i64 %144 to ptr
  store i32 %149, ptr %150, align 4
  %151 = add nsw i64 %144, 4
  store i64 %151, ptr %65, align 8
  %152 = load i64, ptr %44, align 8
  %153 = add nsw i64 %152, %52
  %154 = inttoptr i64 %153 to ptr
  %155 = load i32, ptr %154, align 4
  %156 = lshr i32 %155, 1
  %157 = zext nneg i32 %156 to i64
  %158 = sub nsw i64 %157, %142
  %159 = add nuw i64 %158, 7
  %160 = lshr i64 %159, 3
  %161 = icmp slt i64 %158, 1
  %162 = icmp eq i64 %160, 0
  %163 = select i1 %161, i1 true, i1 %162
  br i1 %163, label %341, label %164
164:
  %165 = add i64 %143, 8
  %166 = add i64 %165, %153
  br label %179
167:
  %168 = phi i64 [ %132, %136 ], [ %170, %167 ]
  %169 = phi i64 [ 0, %136 ], [ %171, %167 ]
  %170 = add nsw i64 %168, -1
  %171 = add nuw i64 %169, 8
  %172 = shl nsw i64 %169, 2
  %173 = add nsw i64 %139, %172
  %174 = add nsw i64 %172, %129
  %175 = inttoptr i64 %173 to ptr
  %176 = load <8 x i32>, ptr %175, align 4
  %177 = inttoptr i64 %174 to ptr
  store <8 x i32> %176, ptr %177, align 4
  %178 = icmp samesign ugt i64 %168, 1
  br i1 %178, label %167, label %140
179:
  %180 = phi i64 [ %160, %164 ], [ %182, %179 ]
  %181 = phi i64 [ 0, %164 ], [ %183, %179 ]
  %182 = add nsw i64 %180, -1
  %183 = add nuw i64 %181, 8
  %184 = shl nsw i64 %181, 2
  %185 = add nsw i64 %166, %184
  %186 = add nsw i64 %184, %151
  %187 = inttoptr i64 %185 to ptr
  %188 = load <8 x i32>, ptr %187, align 4
  %189 = inttoptr i64 %186 to ptr
  store <8 x i32> %188, ptr %189, align 4
  %190 = icmp samesign ugt i64 %180, 1
  br i1 %190, label %179, label %341
191:
  %192 = add i64 %357, 4
  %193 = inttoptr i64 %192 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = zext i32 %194 to i64
  %196 = shl nuw nsw i64 %195, 1
  %197 = add i64 %67, 8
  %198 = add i64 %197, %196
  %199 = inttoptr i64 %198 to ptr
  %200 = load i32, ptr %199, align 4
  %201 = zext i32 %200 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @3(ptr %5, i64 %0, i64 %58, i64 %201)
  %202 = load i64, ptr %5, align 8
  %203 = load i64, ptr %65, align 8
  %204 = add nuw i64 %202, 7
  %205 = lshr i64 %204, 3
  %206 = icmp slt i64 %202, 1
  %207 = icmp eq i64 %205, 0
  %208 = select i1 %206, i1 true, i1 %207
  br i1 %208, label %213, label %209
209:
  %210 = load i64, ptr %44, align 8
  %211 = add i64 %46, 8
  %212 = add i64 %211, %210
  br label %238
213:
  %214 = shl nsw i64 %202, 2
  %215 = add nsw i64 %203, %214
  store i64 %215, ptr %65, align 8
  %216 = load i64, ptr %44, align 8
  %217 = add i64 %52, 8
  %218 = add i64 %217, %216
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = inttoptr i64 %215 to ptr
  store i32 %220, ptr %221, align 4
  %222 = add nsw i64 %215, 4
  store i64 %222, ptr %65, align 8
  %223 = load i64, ptr %44, align 8
  %224 = add nsw i64 %223, %46
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = lshr i32 %226, 1
  %228 = zext nneg i32 %227 to i64
  %229 = sub nsw i64 %228, %202
  %230 = add nuw i64 %229, 7
  %231 = lshr i64 %230, 3
  %232 = icmp slt i64 %229, 1
  %233 = icmp eq i64 %231, 0
  %234 = select i1 %232, i1 true, i1 %233
  br i1 %234, label %341, label %235
235:
  %236 = add i64 %214, 8
  %237 = add i64 %236, %224
  br label %250
238:
  %239 = phi i64 [ %205, %209 ], [ %241, %238 ]
  %240 = phi i64 [ 0, %209 ], [ %242, %238 ]
  %241 = add nsw i64 %239, -1
  %242 = add nuw i64 %240, 8
  %243 = shl nsw i64 %240, 2
  %244 = add nsw i64 %212, %243
  %245 = add nsw i64 %243, %203
  %246 = inttoptr i64 %244 to ptr
  %247 = load <8 x i32>, ptr %246, align 4
  %248 = inttoptr i64 %245 to ptr
  store <8 x i32> %247, ptr %248, align 4
  %249 = icmp samesign ugt i64 %239, 1
  br i1 %249, label %238, label %213
250:
  %251 = phi i64 [ %231, %235 ], [ %253, %250 ]
  %252 = phi i64 [ 0, %235 ], [ %254, %250 ]
  %253 = add nsw i64 %251, -1
  %254 = add nuw i64 %252, 8
  %255 = shl nsw i64 %252, 2
  %256 = add nsw i64 %237, %255
  %257 = add nsw i64 %255, %222
  %258 = inttoptr i64 %256 to ptr
  %259 = load <8 x i32>, ptr %258, align 4
  %260 = inttoptr i64 %257 to ptr
  store <8 x i32> %259, ptr %260, align 4
  %261 = icmp samesign ugt i64 %251, 1
  br i1 %261, label %250, label %341
262:
  %263 = shl nsw i64 %58, 1
  %264 = add nsw i64 %67, %263
  %265 = inttoptr i64 %264 to ptr
  %266 = load i32, ptr %265, align 4
  %267 = lshr i32 %266, 1
  %268 = icmp eq i32 %267, 0
  br i1 %268, label %346, label %269
269:
  %270 = zext nneg i32 %267 to i64
  %271 = add i64 %263, 8
  br label %310
272:
  %273 = add i64 %322, %335
  %274 = inttoptr i64 %273 to ptr
  %275 = load i32, ptr %274, align 4
  %276 = add nsw i64 %313, 1
  br label %277
277:
  %278 = phi i32 [ %275, %272 ], [ 0, %328 ], [ 0, %310 ]
  %279 = phi i64 [ %276, %272 ], [ %313, %328 ], [ %313, %310 ]
  %280 = add nsw i64 %317, %46
  %281 = inttoptr i64 %280 to ptr
  %282 = load i32, ptr %281, align 4
  %283 = lshr i32 %282, 1
  %284 = zext nneg i32 %283 to i64
  %285 = icmp slt i64 %312, %284
  br i1 %285, label %286, label %304
286:
  %287 = add i64 %280, 4
  %288 = inttoptr i64 %287 to ptr
  %289 = load i32, ptr %288, align 4
  %290 = zext i32 %289 to i64
  %291 = shl nuw nsw i64 %290, 1
  %292 = shl i64 %312, 2
  %293 = add i64 %292, 8
  %294 = add i64 %317, %293
  %295 = add i64 %294, %291
  %296 = inttoptr i64 %295 to ptr
  %297 = load i32, ptr %296, align 4
  %298 = icmp eq i32 %297, %321
  br i1 %298, label %299, label %304
299:
  %300 = add i64 %280, %293
  %301 = inttoptr i64 %300 to ptr
  %302 = load i32, ptr %301, align 4
  %303 = add nsw i64 %312, 1
  br label %304
304:
  %305 = phi i32 [ %302, %299 ], [ %278, %286 ], [ %278, %277 ]
  %306 = phi i64 [ %303, %299 ], [ %312, %286 ], [ %312, %277 ]
  %307 = inttoptr i64 %311 to ptr
  store i32 %305, ptr %307, align 4
  %308 = add nsw i64 %311, 4
  store i64 %308, ptr %65, align 8
  %309 = icmp eq i64 %315, %270
  br i1 %309, label %346, label %310
310:
  %311 = phi i64 [ %66, %269 ], [ %308, %304 ]
  %312 = phi i64 [ 0, %269 ], [ %306, %304 ]
  %313 = phi i64 [ 0, %269 ], [ %279, %304 ]
  %314 = phi i64 [ 0, %269 ], [ %315, %304 ]
  %315 = add nuw nsw i64 %314, 1
  %316 = shl i64 %314, 2
  %317 = load i64, ptr %44, align 8
  %318 = add i64 %271, %316
  %319 = add i64 %318, %317
  %320 = inttoptr i64 %319 to ptr
  %321 = load i32, ptr %320, align 4
  %322 = add nsw i64 %317, %52
  %323 = inttoptr i64 %322 to ptr
  %324 = load i32, ptr %323, align 4
  %325 = lshr i32 %324, 1
  %326 = zext nneg i32 %325 to i64
  %327 = icmp slt i64 %313, %326
  br i1 %327, label %328, label %277
328:
  %329 = add i64 %322, 4
  %330 = inttoptr i64 %329 to ptr
  %331 = load i32, ptr %330, align 4
  %332 = zext i32 %331 to i64
  %333 = shl nuw nsw i64 %332, 1
  %334 = shl i64 %313, 2
  %335 = add i64 %334, 8
  %336 = add i64 %335, %317
  %337 = add i64 %336, %333
  %338 = inttoptr i64 %337 to ptr
  %339 = load i32, ptr %338, align 4
  %340 = icmp eq i32 %339, %321
  br i1 %340, label %272, label %277
341:
  %342 = phi i64 [ %158, %140 ], [ %229, %250 ], [ %229, %213 ], [ %158, %179 ]
  %343 = phi i64 [ %151, %140 ], [ %222, %250 ], [ %222, %213 ], [ %151, %179 ]
  %344 = shl nsw i64 %342, 2
  %345 = add nsw i64 %344, %343
  store i64 %345, ptr %65, align 8
  br label %346
346:
  store i64 0, ptr %7, align 8
  call fastcc void @8(ptr %7, i64 %0, i64 %66, i64 %58)
  %347 = load i64, ptr %7, align 8
  %348 = load i64, ptr %60, align 8
  %349 = icmp eq i64 %348, 0
  br i1 %349, label %368, label %371
350:
  %351 = add i64 %67, %53
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = zext i32 %353 to i64
  %355 = icmp eq i64 %58, %354
  br i1 %355, label %356, label %73
356:
  %357 = add nsw i64 %67, %52
  %358 = inttoptr i64 %357 to ptr
  %359 = load i32, ptr %358, align 4
  %360 = and i32 %359, -2
  %361 = icmp eq i32 %360, 2
  br i1 %361, label %362, label %262
362:
  %363 = add i64 %68, 4
  %364 = inttoptr i64 %363 to ptr
  %365 = load i32, ptr %364, align 4
  %366 = zext i32 %365 to i64
  %367 = icmp eq i64 %58, %366
  br i1 %367, label %262, label %191
368:
  store i64 %9, ptr %22, align 8
  %369 = shl i64 %347, 32
  %370 = or disjoint i64 %369, 54
  store i64 %370, ptr %20, align 8
  br label %371
371:
  %372 = phi i64 [ 0, %42 ], [ 0, %37 ], [ %28, %3 ], [ %347, %346 ], [ %347, %368 ]
  ret i64 %372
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
  call fastcc void @5(ptr %3, i64 %0, i64 %14, i64 0)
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
  call fastcc void @10(ptr %5, i64 %0, i64 3, i64 %66)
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
  call fastcc void @8(ptr %4, i64 %0, i64 %50, i64 %73)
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
  call fastcc void @16(ptr %4, i64 %0, i64 %303)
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
  call fastcc void @10(ptr %6, i64 %0, i64 3, i64 %337)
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
  call fastcc void @8(ptr %5, i64 %0, i64 %315, i64 %344)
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
  %4 = and i64 %1, 7
  %5 = icmp eq i64 %4, 4
  br i1 %5, label %6, label %26
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl nsw i64 %1, 1
  %11 = add nsw i64 %9, %10
  %12 = inttoptr i64 %11 to ptr
  %13 = load i32, ptr %12, align 4
  %14 = and i32 %13, 1
  %15 = icmp ne i32 %14, 0
  %16 = and i64 %2, 7
  %17 = icmp eq i64 %16, 4
  %18 = select i1 %15, i1 %17, i1 false
  br i1 %18, label %19, label %26
19:
  %20 = shl nsw i64 %2, 1
  %21 = add nsw i64 %9, %20
  %22 = inttoptr i64 %21 to ptr
  %23 = load i32, ptr %22, align 4
  %24 = and i32 %23, 1
  %25 = icmp eq i32 %24, 0
  br i1 %25, label %26, label %31
26:
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = or i64 %29, 1
  store i64 %30, ptr %28, align 8
  br label %315
31:
  %32 = lshr i32 %13, 1
  %33 = zext nneg i32 %32 to i64
  %34 = lshr i32 %23, 1
  %35 = icmp samesign ugt i32 %32, %34
  br i1 %35, label %315, label %36
36:
  %37 = add nsw i64 %11, 8
  %38 = add nsw i64 %21, 8
  br label %39
39:
  %40 = phi i64 [ 0, %36 ], [ %56, %55 ]
  %41 = shl nsw i64 %40, 2
  %42 = add nsw i64 %41, %37
  %43 = add nsw i64 %41, %38
  %44 = inttoptr i64 %42 to ptr
  %45 = load <8 x i32>, ptr %44, align 4
  %46 = inttoptr i64 %43 to ptr
  %47 = load <8 x i32>, ptr %46, align 4
  %48 = icmp ne <8 x i32> %45, %47
  %49 = bitcast <8 x i1> %48 to i8
  %50 = icmp eq i8 %49, 0
  br i1 %50, label %55, label %51
51:
  %52 = tail call i8 @llvm.cttz.i8(i8 %49, i1 true)
  %53 = zext nneg i8 %52 to i64
  %54 = or disjoint i64 %40, %53
  br label %58
55:
  %56 = add nuw nsw i64 %40, 8
  %57 = icmp samesign ult i64 %56, %33
  br i1 %57, label %39, label %58
58:
  %59 = phi i64 [ %54, %51 ], [ %56, %55 ]
  %60 = icmp slt i64 %59, %33
  br i1 %60, label %61, label %315
61:
  %62 = shl i64 %59, 2
  %63 = add i64 %62, %37
  %64 = add i64 %62, %38
  %65 = inttoptr i64 %64 to ptr
  %66 = load i32, ptr %65, align 4
  %67 = inttoptr i64 %63 to ptr
  %68 = load i32, ptr %67, align 4
  %69 = icmp eq i32 %68, %66
  br i1 %69, label %315, label %70
70:
  %71 = add i64 %0, 40
  %72 = inttoptr i64 %71 to ptr
  br label %73
73:
  %74 = phi i64 [ %9, %70 ], [ %246, %279 ]
  %75 = phi i32 [ %68, %70 ], [ %280, %279 ]
  %76 = phi i32 [ %66, %70 ], [ %281, %279 ]
  %77 = zext i32 %76 to i64
  %78 = zext i32 %75 to i64
  %79 = and i64 %78, 1
  %80 = and i64 %79, %77
  %81 = icmp eq i64 %80, 0
  br i1 %81, label %82, label %315
82:
  %83 = icmp ne i64 %79, 0
  %84 = and i64 %78, 255
  %85 = icmp eq i64 %84, 10
  %86 = or i1 %83, %85
  %87 = and i64 %78, 2
  %88 = icmp eq i64 %87, 0
  %89 = select i1 %88, i64 4, i64 255
  %90 = and i64 %89, %78
  %91 = select i1 %86, i64 1, i64 %90
  %92 = and i64 %77, 1
  %93 = icmp ne i64 %92, 0
  %94 = and i64 %77, 255
  %95 = icmp eq i64 %94, 10
  %96 = or i1 %93, %95
  %97 = and i64 %77, 2
  %98 = icmp eq i64 %97, 0
  %99 = select i1 %98, i64 4, i64 255
  %100 = and i64 %99, %77
  %101 = select i1 %96, i64 1, i64 %100
  %102 = icmp ne i64 %91, %101
  %103 = icmp eq i64 %91, 1
  %104 = or i1 %103, %102
  br i1 %104, label %105, label %123
105:
  %106 = icmp eq i64 %91, %101
  %107 = icmp eq i64 %91, 14
  %108 = or i1 %107, %106
  %109 = icmp eq i64 %101, 14
  %110 = or i1 %109, %108
  br i1 %110, label %114, label %111
111:
  %112 = load i64, ptr %72, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %72, align 8
  br label %114
114:
  br i1 %103, label %120, label %115
115:
  %116 = icmp samesign ult i64 %91, 7
  br i1 %116, label %117, label %120
117:
  %118 = getelementptr inbounds nuw i64, ptr @1, i64 %91
  %119 = load i64, ptr %118, align 8
  br label %120
120:
  %121 = phi i64 [ %119, %117 ], [ 2, %114 ], [ 0, %115 ]
  %122 = icmp samesign ult i64 %101, 7
  br i1 %122, label %282, label %285
123:
  br i1 %88, label %124, label %315
124:
  %125 = phi i64 [ %292, %291 ], [ %74, %123 ]
  %126 = icmp eq i64 %91, 4
  %127 = shl nuw nsw i64 %78, 1
  br i1 %126, label %130, label %128
128:
  %129 = shl nuw nsw i64 %77, 1
  br label %244
130:
  %131 = add i64 %125, 4
  %132 = add i64 %131, %127
  %133 = inttoptr i64 %132 to ptr
  %134 = load i32, ptr %133, align 4
  %135 = shl nuw nsw i64 %77, 1
  %136 = add i64 %131, %135
  %137 = inttoptr i64 %136 to ptr
  %138 = load i32, ptr %137, align 4
  %139 = icmp eq i32 %134, %138
  br i1 %139, label %244, label %140
140:
  %141 = add nsw i64 %125, %127
  %142 = add i64 %141, 4
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = zext i32 %144 to i64
  %146 = shl nuw nsw i64 %145, 1
  %147 = add nsw i64 %146, %125
  %148 = add i64 %147, 4
  %149 = inttoptr i64 %148 to ptr
  %150 = load i32, ptr %149, align 4
  %151 = add nsw i64 %125, %135
  %152 = add i64 %151, 4
  %153 = inttoptr i64 %152 to ptr
  %154 = load i32, ptr %153, align 4
  %155 = zext i32 %154 to i64
  %156 = shl nuw nsw i64 %155, 1
  %157 = add nsw i64 %156, %125
  %158 = add i64 %157, 4
  %159 = inttoptr i64 %158 to ptr
  %160 = load i32, ptr %159, align 4
  %161 = icmp eq i32 %160, 6
  %162 = icmp eq i32 %150, 6
  %163 = and i1 %162, %161
  br i1 %163, label %244, label %164
164:
  %165 = inttoptr i64 %157 to ptr
  %166 = load i32, ptr %165, align 4
  %167 = icmp ult i32 %166, 2
  br i1 %167, label %202, label %168
168:
  %169 = and i64 %78, 5
  %170 = icmp eq i64 %169, 4
  br i1 %170, label %171, label %185
171:
  %172 = inttoptr i64 %141 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = and i32 %173, 1
  %175 = icmp eq i32 %174, 0
  br i1 %175, label %185, label %176
176:
  %177 = xor i32 %173, %166
  %178 = icmp ult i32 %177, 2
  br i1 %178, label %179, label %202
179:
  %180 = add nsw i64 %157, 8
  %181 = inttoptr i64 %180 to ptr
  %182 = load i32, ptr %181, align 4
  %183 = and i32 %182, 1
  %184 = icmp eq i32 %183, 0
  br i1 %184, label %240, label %202
185:
  %186 = add nsw i64 %147, 8
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = zext i32 %188 to i64
  %190 = and i32 %188, 1
  %191 = icmp ne i32 %190, 0
  %192 = and i64 %189, 255
  %193 = icmp eq i64 %192, 10
  %194 = or i1 %191, %193
  br i1 %194, label %202, label %195
195:
  %196 = and i32 %188, 2
  %197 = icmp eq i32 %196, 0
  %198 = select i1 %197, i64 4, i64 254
  %199 = and i64 %198, %189
  %200 = icmp ne i64 %199, 6
  %201 = or i1 %161, %200
  br i1 %201, label %202, label %240
202:
  %203 = inttoptr i64 %147 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = icmp ult i32 %204, 2
  br i1 %205, label %244, label %206
206:
  %207 = and i64 %77, 7
  %208 = icmp eq i64 %207, 4
  br i1 %208, label %209, label %223
209:
  %210 = inttoptr i64 %151 to ptr
  %211 = load i32, ptr %210, align 4
  %212 = and i32 %211, 1
  %213 = icmp eq i32 %212, 0
  br i1 %213, label %223, label %214
214:
  %215 = xor i32 %211, %204
  %216 = icmp ult i32 %215, 2
  br i1 %216, label %217, label %244
217:
  %218 = add nsw i64 %147, 8
  %219 = inttoptr i64 %218 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = and i32 %220, 1
  %222 = icmp eq i32 %221, 0
  br i1 %222, label %240, label %244
223:
  %224 = add nsw i64 %157, 8
  %225 = inttoptr i64 %224 to ptr
  %226 = load i32, ptr %225, align 4
  %227 = zext i32 %226 to i64
  %228 = and i32 %226, 1
  %229 = icmp ne i32 %228, 0
  %230 = and i64 %227, 255
  %231 = icmp eq i64 %230, 10
  %232 = or i1 %229, %231
  br i1 %232, label %244, label %233
233:
  %234 = and i32 %226, 2
  %235 = icmp eq i32 %234, 0
  %236 = select i1 %235, i64 4, i64 254
  %237 = and i64 %236, %227
  %238 = icmp ne i64 %237, 6
  %239 = or i1 %162, %238
  br i1 %239, label %244, label %240
240:
  %241 = load i64, ptr %72, align 8
  %242 = or i64 %241, 1
  store i64 %242, ptr %72, align 8
  %243 = load i64, ptr %8, align 8
  br label %244
244:
  %245 = phi i64 [ %129, %128 ], [ %135, %223 ], [ %135, %233 ], [ %135, %202 ], [ %135, %214 ], [ %135, %140 ], [ %135, %217 ], [ %135, %240 ], [ %135, %130 ]
  %246 = phi i64 [ %125, %128 ], [ %125, %223 ], [ %125, %233 ], [ %125, %202 ], [ %125, %214 ], [ %125, %140 ], [ %125, %217 ], [ %243, %240 ], [ %125, %130 ]
  %247 = phi i1 [ false, %128 ], [ true, %223 ], [ true, %233 ], [ true, %202 ], [ true, %214 ], [ true, %140 ], [ true, %217 ], [ true, %240 ], [ false, %130 ]
  %248 = add nsw i64 %246, %127
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = lshr i32 %250, 1
  %252 = zext nneg i32 %251 to i64
  %253 = add nsw i64 %246, %245
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = lshr i32 %255, 1
  %257 = icmp eq i32 %251, %256
  br i1 %257, label %258, label %315
258:
  br i1 %247, label %259, label %267
259:
  %260 = add i64 %248, 4
  %261 = add i64 %253, 4
  %262 = inttoptr i64 %261 to ptr
  %263 = load i32, ptr %262, align 4
  %264 = inttoptr i64 %260 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = icmp eq i32 %265, %263
  br i1 %266, label %315, label %279
267:
  %268 = add nsw i64 %248, 8
  %269 = add nsw i64 %253, 8
  br label %293
270:
  %271 = shl i64 %313, 2
  %272 = add i64 %271, %268
  %273 = inttoptr i64 %272 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = add i64 %271, %269
  %276 = inttoptr i64 %275 to ptr
  %277 = load i32, ptr %276, align 4
  %278 = icmp eq i32 %274, %277
  br i1 %278, label %315, label %279
279:
  %280 = phi i32 [ %274, %270 ], [ %265, %259 ]
  %281 = phi i32 [ %277, %270 ], [ %263, %259 ]
  br label %73
282:
  %283 = getelementptr inbounds nuw i64, ptr @2, i64 %101
  %284 = load i64, ptr %283, align 8
  br label %285
285:
  %286 = phi i64 [ 0, %120 ], [ %284, %282 ]
  %287 = icmp eq i64 %121, %286
  %288 = xor i1 %103, true
  %289 = and i1 %287, %288
  %290 = and i1 %88, %289
  br i1 %290, label %291, label %315
291:
  %292 = load i64, ptr %8, align 8
  br label %124
293:
  %294 = phi i64 [ 0, %267 ], [ %310, %309 ]
  %295 = shl nsw i64 %294, 2
  %296 = add nsw i64 %295, %268
  %297 = add nsw i64 %295, %269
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
  %311 = icmp samesign ult i64 %310, %252
  br i1 %311, label %293, label %312
312:
  %313 = phi i64 [ %308, %305 ], [ %310, %309 ]
  %314 = icmp slt i64 %313, %252
  br i1 %314, label %270, label %315
315:
  %316 = phi i64 [ 1, %58 ], [ 0, %26 ], [ 0, %31 ], [ 0, %61 ], [ 0, %312 ], [ 0, %285 ], [ 0, %270 ], [ 0, %244 ], [ 0, %123 ], [ 0, %73 ], [ 0, %259 ]
  ret i64 %316
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i32 @llvm.umin.i32(i32, i32)
