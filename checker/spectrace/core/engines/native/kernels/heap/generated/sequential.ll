; made from 03876d48bb09158e553cfea0ec35dd2481eca90cd6ee81febf1a2ac2ebfecc33
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @undo_expansion(i64 %0, i64 %1) nounwind {
  %3 = add i64 %1, 64
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 96
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %1, 112
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %5, 120
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = sub i64 %14, %11
  %16 = icmp slt i64 %15, 1
  br i1 %16, label %43, label %17
17:
  %18 = add i64 %5, 104
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %5, 64
  %22 = inttoptr i64 %21 to ptr
  %23 = inttoptr i64 %5 to ptr
  %24 = add i64 %5, 432
  %25 = inttoptr i64 %24 to ptr
  %26 = sub nsw i64 64, %20
  %27 = shl i64 64, %20
  %28 = add nsw i64 %27, -1
  br label %100
29:
  %30 = phi i64 [ %32, %29 ], [ %261, %257 ]
  %31 = add nsw i64 %30, 8
  %32 = and i64 %31, %28
  %33 = add nsw i64 %32, %8
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = icmp eq i64 %104, %36
  br i1 %37, label %38, label %29
38:
  %39 = phi ptr [ %263, %257 ], [ %34, %29 ]
  store i64 0, ptr %39, align 8
  %40 = icmp samesign ugt i64 %101, 1
  br i1 %40, label %100, label %41
41:
  %42 = load i64, ptr %10, align 8
  br label %43
43:
  %44 = phi i64 [ %42, %41 ], [ %11, %2 ]
  store i64 %44, ptr %13, align 8
  %45 = add i64 %0, 232
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = load i64, ptr %4, align 8
  %48 = add i64 %47, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %47, 184
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = add nsw i64 %53, 1
  %55 = load i64, ptr %10, align 8
  %56 = icmp sgt i64 %50, %55
  %57 = zext i1 %56 to i64
  %58 = add nsw i64 %54, %57
  %59 = add i64 %1, 104
  %60 = inttoptr i64 %59 to ptr
  %61 = load i64, ptr %60, align 8
  %62 = add i64 %1, 120
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = tail call i64 @llvm.smax.i64(i64 %64, i64 %58)
  %66 = add i64 %1, 96
  %67 = inttoptr i64 %66 to ptr
  %68 = load i64, ptr %67, align 8
  %69 = sub nsw i64 %50, %68
  %70 = add i64 %1, 32
  %71 = add i64 %0, 512
  %72 = inttoptr i64 %71 to ptr
  br label %75
73:
  %74 = icmp eq i64 %77, 4
  br i1 %74, label %268, label %75
75:
  %76 = phi i64 [ 0, %43 ], [ %77, %73 ]
  %77 = add nuw nsw i64 %76, 1
  switch i64 %76, label %267 [
    i64 0, label %78
    i64 3, label %89
    i64 1, label %87
    i64 2, label %88
  ]
78:
  %79 = phi i64 [ %65, %89 ], [ %50, %87 ], [ %69, %88 ], [ %61, %75 ]
  %80 = shl nuw nsw i64 %76, 3
  %81 = add i64 %80, %1
  %82 = inttoptr i64 %81 to ptr
  store i64 %79, ptr %82, align 8
  %83 = add i64 %70, %80
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp eq i64 %85, 0
  br i1 %86, label %73, label %90
87:
  br label %78
88:
  br label %78
89:
  br label %78
90:
  %91 = shl i64 %79, 1
  %92 = and i64 %91, 4294967294
  %93 = or disjoint i64 %92, 1
  %94 = load i64, ptr %72, align 8
  %95 = icmp slt i64 %79, 1073741824
  %96 = select i1 %95, i64 %93, i64 0
  %97 = shl i64 %85, 3
  %98 = add i64 %94, %97
  %99 = inttoptr i64 %98 to ptr
  store i64 %96, ptr %99, align 8
  br label %73
100:
  %101 = phi i64 [ %15, %17 ], [ %103, %38 ]
  %102 = phi i64 [ %11, %17 ], [ %104, %38 ]
  %103 = add nsw i64 %101, -1
  %104 = add i64 %102, 1
  %105 = load i64, ptr %22, align 8
  %106 = load i64, ptr %23, align 8
  %107 = shl i64 %102, 3
  %108 = mul i64 %107, %106
  %109 = add nsw i64 %108, %105
  %110 = load i64, ptr %25, align 8
  %111 = icmp sgt i64 %110, 4
  br i1 %111, label %112, label %202
112:
  %113 = tail call i64 @llvm.usub.sat.i64(i64 %110, i64 12)
  %114 = icmp samesign ult i64 %110, 13
  br i1 %114, label %157, label %115
115:
  %116 = phi i64 [ %154, %115 ], [ -7046029254386353131, %112 ]
  %117 = phi i64 [ %155, %115 ], [ 0, %112 ]
  %118 = shl nsw i64 %117, 3
  %119 = add nsw i64 %118, %109
  %120 = inttoptr i64 %119 to ptr
  %121 = load <8 x i32>, ptr %120, align 8
  %122 = add i64 %119, 32
  %123 = inttoptr i64 %122 to ptr
  %124 = load <8 x i32>, ptr %123, align 8
  %125 = add i64 %119, 64
  %126 = inttoptr i64 %125 to ptr
  %127 = load <8 x i32>, ptr %126, align 8
  %128 = add <8 x i32> %121, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %129 = bitcast <8 x i32> %128 to <4 x i64>
  %130 = bitcast <8 x i32> %128 to <4 x i64>
  %131 = and <4 x i64> %130, splat (i64 4294967295)
  %132 = lshr <4 x i64> %129, splat (i64 32)
  %133 = mul nuw <4 x i64> %131, %132
  %134 = add <8 x i32> %124, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %135 = bitcast <8 x i32> %134 to <4 x i64>
  %136 = bitcast <8 x i32> %134 to <4 x i64>
  %137 = and <4 x i64> %136, splat (i64 4294967295)
  %138 = lshr <4 x i64> %135, splat (i64 32)
  %139 = mul nuw <4 x i64> %137, %138
  %140 = add <8 x i32> %127, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %141 = bitcast <8 x i32> %140 to <4 x i64>
  %142 = bitcast <8 x i32> %140 to <4 x i64>
  %143 = and <4 x i64> %142, splat (i64 4294967295)
  %144 = lshr <4 x i64> %141, splat (i64 32)
  %145 = mul nuw <4 x i64> %143, %144
  %146 = add <4 x i64> %139, %133
  %147 = add <4 x i64> %146, %145
  %148 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %147)
  %149 = xor i64 %148, %116
  %150 = zext i64 %149 to i128
  %151 = mul nuw i128 %150, 15485907386658061715
  %152 = lshr i128 %151, 64
  %153 = xor i128 %152, %151
  %154 = trunc i128 %153 to i64
  %155 = add nuw nsw i64 %117, 12
  %156 = icmp slt i64 %155, %113
  br i1 %156, label %115, label %157
157:
  %158 = phi i64 [ -7046029254386353131, %112 ], [ %154, %115 ]
  %159 = shl nsw i64 %113, 3
  %160 = add nsw i64 %159, %109
  %161 = sub nsw i64 %110, %113
  %162 = inttoptr i64 %160 to ptr
  %163 = load <8 x i32>, ptr %162, align 8
  %164 = shl i64 %161, 2
  %165 = and i64 %164, -8
  %166 = add i64 %160, -16
  %167 = add i64 %166, %165
  %168 = inttoptr i64 %167 to ptr
  %169 = load <8 x i32>, ptr %168, align 8
  %170 = shl i64 %110, 3
  %171 = add i64 %170, -32
  %172 = add i64 %171, %109
  %173 = inttoptr i64 %172 to ptr
  %174 = load <8 x i32>, ptr %173, align 8
  %175 = add <8 x i32> %163, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %176 = bitcast <8 x i32> %175 to <4 x i64>
  %177 = bitcast <8 x i32> %175 to <4 x i64>
  %178 = and <4 x i64> %177, splat (i64 4294967295)
  %179 = lshr <4 x i64> %176, splat (i64 32)
  %180 = mul nuw <4 x i64> %178, %179
  %181 = add <8 x i32> %169, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %182 = bitcast <8 x i32> %181 to <4 x i64>
  %183 = bitcast <8 x i32> %181 to <4 x i64>
  %184 = and <4 x i64> %183, splat (i64 4294967295)
  %185 = lshr <4 x i64> %182, splat (i64 32)
  %186 = mul nuw <4 x i64> %184, %185
  %187 = add <8 x i32> %174, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %188 = bitcast <8 x i32> %187 to <4 x i64>
  %189 = bitcast <8 x i32> %187 to <4 x i64>
  %190 = and <4 x i64> %189, splat (i64 4294967295)
  %191 = lshr <4 x i64> %188, splat (i64 32)
  %192 = mul nuw <4 x i64> %190, %191
  %193 = add <4 x i64> %186, %180
  %194 = add <4 x i64> %193, %192
  %195 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %194)
  %196 = xor i64 %195, %158
  %197 = zext i64 %196 to i128
  %198 = mul nuw i128 %197, 15485907386658061715
  %199 = lshr i128 %198, 64
  %200 = xor i128 %199, %198
  %201 = trunc i128 %200 to i64
  br label %257
202:
  %203 = add nsw i64 %110, -1
  %204 = icmp slt i64 %110, 2
  br i1 %204, label %205, label %225
205:
  %206 = phi i64 [ -7046029254386353131, %225 ], [ -7046029254386353131, %202 ], [ %255, %235 ]
  %207 = and i64 %110, 1
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %215, label %209
209:
  %210 = shl i64 %203, 3
  %211 = add i64 %210, %109
  %212 = inttoptr i64 %211 to ptr
  %213 = load i64, ptr %212, align 8
  %214 = xor i64 %213, %206
  br label %215
215:
  %216 = phi i64 [ %214, %209 ], [ %206, %205 ]
  %217 = lshr i64 %216, 32
  %218 = xor i64 %217, %216
  %219 = mul i64 %218, -2960836687051489901
  %220 = lshr i64 %219, 32
  %221 = xor i64 %220, %219
  %222 = mul i64 %221, -2960836687051489901
  %223 = lshr i64 %222, 32
  %224 = xor i64 %223, %222
  br label %257
225:
  %226 = and i64 %203, -9223372036854775807
  %227 = icmp eq i64 %226, 1
  %228 = icmp ne i64 %110, 2
  %229 = zext i1 %228 to i64
  %230 = zext i1 %227 to i64
  %231 = add nuw nsw i64 %230, %229
  %232 = icmp eq i64 %231, 0
  br i1 %232, label %205, label %233
233:
  %234 = add i64 %109, 8
  br label %235
235:
  %236 = phi i64 [ -7046029254386353131, %233 ], [ %255, %235 ]
  %237 = phi i64 [ 0, %233 ], [ %240, %235 ]
  %238 = phi i64 [ %231, %233 ], [ %239, %235 ]
  %239 = add nsw i64 %238, -1
  %240 = add nuw nsw i64 %237, 2
  %241 = shl i64 %237, 3
  %242 = add i64 %241, %109
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = xor i64 %244, -2960836687051489901
  %246 = add i64 %234, %241
  %247 = inttoptr i64 %246 to ptr
  %248 = load i64, ptr %247, align 8
  %249 = xor i64 %248, %236
  %250 = zext i64 %245 to i128
  %251 = zext i64 %249 to i128
  %252 = mul nuw i128 %251, %250
  %253 = lshr i128 %252, 64
  %254 = xor i128 %253, %252
  %255 = trunc i128 %254 to i64
  %256 = icmp samesign ugt i64 %238, 1
  br i1 %256, label %235, label %205
257:
  %258 = phi i64 [ %201, %157 ], [ %224, %215 ]
  %259 = or i64 %258, 4294967296
  %260 = lshr i64 %259, %26
  %261 = shl nsw i64 %260, 6
  %262 = add nsw i64 %261, %8
  %263 = inttoptr i64 %262 to ptr
  %264 = load i32, ptr %263, align 4
  %265 = zext i32 %264 to i64
  %266 = icmp eq i64 %104, %265
  br i1 %266, label %38, label %29
267:
  unreachable
268:
  ret i64 0
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define noundef i64 @emit_and_store(i64 %0) nounwind {
  %2 = add i64 %0, 512
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 16
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 224
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %15, label %387
15:
  %16 = add i64 %0, 32
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 192
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 176
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 184
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %0, 72
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %0, 264
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add i64 %0, 232
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add nsw i64 %36, %30
  store i64 %37, ptr %35, align 8
  %38 = add i64 %0, 80
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl i64 %40, 3
  %42 = add i64 %41, %33
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add nsw i64 %44, %30
  store i64 %45, ptr %43, align 8
  %46 = icmp ne i64 %21, 0
  %47 = select i1 %46, i64 %21, i64 %24
  %48 = load i64, ptr %17, align 8
  %49 = add i64 %48, 336
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %48, 328
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = load i64, ptr %9, align 8
  %56 = add i64 %0, 200
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add nsw i64 %54, %51
  %60 = mul nsw i64 %55, %59
  %61 = add nsw i64 %60, %51
  %62 = shl nsw i64 %61, 3
  %63 = add nsw i64 %62, %58
  %64 = add i64 %0, 208
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp slt i64 %55, %66
  %68 = select i1 %67, i64 %63, i64 %24
  %69 = tail call i64 @llvm.smax.i64(i64 %54, i64 0)
  %70 = shl nuw i64 %69, 1
  %71 = icmp sgt i64 %70, 0
  br i1 %71, label %72, label %370
72:
  %73 = phi i64 [ %85, %72 ], [ 0, %15 ]
  %74 = phi i64 [ %75, %72 ], [ 0, %15 ]
  %75 = add nuw nsw i64 %74, 1
  %76 = shl i64 %74, 2
  %77 = add i64 %76, %24
  %78 = inttoptr i64 %77 to ptr
  %79 = load i32, ptr %78, align 4
  %80 = add i64 %76, %47
  %81 = inttoptr i64 %80 to ptr
  %82 = load i32, ptr %81, align 4
  %83 = xor i32 %82, %79
  %84 = zext i32 %83 to i64
  %85 = or i64 %73, %84
  %86 = add i64 %76, %68
  %87 = inttoptr i64 %86 to ptr
  store i32 %79, ptr %87, align 4
  %88 = icmp eq i64 %75, %70
  br i1 %88, label %368, label %72
89:
  %90 = add i64 %18, 408
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %124, label %94
94:
  %95 = add i64 %0, 256
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = add i64 %0, 272
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = or i64 %100, %97
  %102 = add i64 %0, 248
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = or i64 %101, %104
  %106 = icmp eq i64 %105, 0
  br i1 %106, label %107, label %387
107:
  store i64 1, ptr %96, align 8
  %108 = add i64 %18, 288
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp eq i64 %110, 0
  br i1 %111, label %387, label %112
112:
  %113 = add i64 %0, 88
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = inttoptr i64 %115 to ptr
  %117 = tail call i64 %116(i64 %0, i64 %110)
  %118 = and i64 %117, -257
  %119 = icmp eq i64 %118, 2
  br i1 %119, label %387, label %120
120:
  %121 = load i64, ptr %12, align 8
  %122 = icmp eq i64 %121, 8
  br i1 %122, label %387, label %123
123:
  store i64 2, ptr %12, align 8
  br label %387
124:
  %125 = add i64 %0, 56
  %126 = inttoptr i64 %125 to ptr
  store i64 %24, ptr %126, align 8
  %127 = add i64 %0, 64
  %128 = inttoptr i64 %127 to ptr
  store i64 %27, ptr %128, align 8
  %129 = add i64 %18, 296
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = icmp eq i64 %131, 0
  br i1 %132, label %147, label %133
133:
  %134 = add i64 %0, 88
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = inttoptr i64 %136 to ptr
  %138 = tail call i64 %137(i64 %0, i64 %131)
  %139 = and i64 %138, -257
  %140 = icmp eq i64 %139, 2
  br i1 %140, label %145, label %141
141:
  %142 = load i64, ptr %12, align 8
  %143 = icmp eq i64 %142, 8
  br i1 %143, label %145, label %144
144:
  store i64 2, ptr %12, align 8
  br label %145
145:
  %146 = icmp ne i64 %138, 258
  br label %147
147:
  %148 = phi i1 [ %146, %145 ], [ false, %124 ]
  %149 = xor i1 %46, true
  %150 = or i1 %148, %149
  br i1 %150, label %156, label %151
151:
  store i64 %21, ptr %126, align 8
  store i64 %24, ptr %128, align 8
  %152 = add i64 %18, 304
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %158, label %373
156:
  %157 = or i1 %46, %148
  br i1 %157, label %289, label %158
158:
  %159 = load i64, ptr %17, align 8
  %160 = load i64, ptr %9, align 8
  %161 = add nsw i64 %160, 1
  store i64 %161, ptr %9, align 8
  %162 = load i64, ptr %65, align 8
  %163 = icmp slt i64 %160, %162
  br i1 %163, label %164, label %294
164:
  %165 = add i64 %159, 336
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %159, 328
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = load i64, ptr %57, align 8
  %172 = shl i64 %160, 3
  %173 = add nsw i64 %170, %167
  %174 = mul nsw i64 %173, %172
  %175 = add nsw i64 %174, %171
  %176 = add i64 %0, 216
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = icmp eq i64 %178, 0
  br i1 %179, label %184, label %180
180:
  %181 = load i64, ptr %39, align 8
  %182 = add i64 %178, %172
  %183 = inttoptr i64 %182 to ptr
  store i64 %181, ptr %183, align 8
  br label %184
184:
  %185 = icmp eq i64 %167, 0
  br i1 %185, label %294, label %186
186:
  %187 = add i64 %0, 280
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 8
  %190 = icmp eq i64 %189, 0
  br i1 %190, label %191, label %294
191:
  %192 = load i64, ptr %17, align 8
  %193 = add i64 %192, 336
  %194 = inttoptr i64 %193 to ptr
  %195 = load i64, ptr %194, align 8
  %196 = shl i64 %195, 3
  %197 = add i64 %0, 48
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = add i64 %196, %175
  %201 = add i64 %192, 368
  %202 = inttoptr i64 %201 to ptr
  %203 = add i64 %0, 88
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %202, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %278, label %207
207:
  %208 = add i64 %192, 352
  %209 = inttoptr i64 %208 to ptr
  %210 = add i64 %192, 360
  %211 = inttoptr i64 %210 to ptr
  %212 = add i64 %192, 312
  %213 = inttoptr i64 %212 to ptr
  %214 = add i64 %192, 328
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add i64 %216, %195
  %218 = shl i64 %217, 3
  %219 = load i64, ptr %213, align 8
  %220 = load i64, ptr %211, align 8
  %221 = or i64 %220, %219
  %222 = load i64, ptr %209, align 8
  %223 = inttoptr i64 %222 to ptr
  %224 = tail call i64 %223(i64 %0, i64 %200, i64 %218, i64 1, i64 %221)
  %225 = load i64, ptr %17, align 8
  %226 = add i64 %225, 336
  %227 = inttoptr i64 %226 to ptr
  %228 = load i64, ptr %227, align 8
  %229 = shl i64 %228, 3
  br label %278
230:
  %231 = add i64 %280, 432
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = icmp slt i64 %233, 1
  br i1 %234, label %277, label %252
235:
  %236 = load i64, ptr %26, align 8
  store i64 %281, ptr %126, align 8
  store i64 %236, ptr %128, align 8
  %237 = load i64, ptr %198, align 8
  %238 = add i64 %280, 312
  %239 = inttoptr i64 %238 to ptr
  %240 = load i64, ptr %239, align 8
  %241 = load i64, ptr %204, align 8
  %242 = inttoptr i64 %241 to ptr
  %243 = tail call i64 %242(i64 %0, i64 %240)
  %244 = load i64, ptr %12, align 8
  %245 = icmp eq i64 %244, 0
  br i1 %245, label %246, label %277
246:
  %247 = load i64, ptr %198, align 8
  %248 = sub nsw i64 %247, %237
  %249 = freeze i64 %248
  %250 = ashr i64 %249, 2
  %251 = icmp slt i64 %250, 1
  br i1 %251, label %277, label %267
252:
  %253 = phi i64 [ %254, %252 ], [ 0, %230 ]
  %254 = add nuw nsw i64 %253, 1
  %255 = shl i64 %253, 3
  %256 = add i64 %255, %287
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = shl i64 %258, 2
  %260 = add i64 %259, %281
  %261 = inttoptr i64 %260 to ptr
  %262 = load i32, ptr %261, align 4
  %263 = shl i64 %253, 2
  %264 = add i64 %263, %175
  %265 = inttoptr i64 %264 to ptr
  store i32 %262, ptr %265, align 4
  %266 = icmp eq i64 %233, %254
  br i1 %266, label %277, label %252
267:
  %268 = phi i64 [ %269, %267 ], [ 0, %246 ]
  %269 = add nuw nsw i64 %268, 1
  %270 = shl i64 %268, 2
  %271 = add i64 %270, %237
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = add i64 %270, %175
  %275 = inttoptr i64 %274 to ptr
  store i32 %273, ptr %275, align 4
  %276 = icmp eq i64 %269, %250
  br i1 %276, label %277, label %267
277:
  store i64 %199, ptr %198, align 8
  br label %294
278:
  %279 = phi i64 [ %229, %207 ], [ %196, %191 ]
  %280 = phi i64 [ %225, %207 ], [ %192, %191 ]
  %281 = phi i64 [ %224, %207 ], [ %200, %191 ]
  %282 = add i64 %175, -8
  %283 = add i64 %282, %279
  %284 = inttoptr i64 %283 to ptr
  store i64 0, ptr %284, align 8
  %285 = add i64 %280, 424
  %286 = inttoptr i64 %285 to ptr
  %287 = load i64, ptr %286, align 8
  %288 = icmp eq i64 %287, 0
  br i1 %288, label %235, label %230
289:
  %290 = add i64 %0, 240
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = add nsw i64 %292, %30
  store i64 %293, ptr %291, align 8
  br label %294
294:
  %295 = phi i1 [ false, %289 ], [ true, %186 ], [ true, %184 ], [ true, %158 ], [ true, %277 ]
  %296 = add i64 %0, 272
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %300, label %353
300:
  %301 = add i64 %0, 248
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = icmp eq i64 %303, 0
  br i1 %304, label %305, label %353
305:
  store i64 %24, ptr %126, align 8
  store i64 %27, ptr %128, align 8
  br i1 %295, label %325, label %306
306:
  %307 = add i64 %18, 272
  %308 = inttoptr i64 %307 to ptr
  %309 = load i64, ptr %308, align 8
  %310 = icmp eq i64 %309, 0
  br i1 %310, label %325, label %311
311:
  %312 = add i64 %0, 88
  %313 = inttoptr i64 %312 to ptr
  %314 = load i64, ptr %313, align 8
  %315 = inttoptr i64 %314 to ptr
  %316 = tail call i64 %315(i64 %0, i64 %309)
  %317 = and i64 %316, -257
  %318 = icmp eq i64 %317, 2
  br i1 %318, label %323, label %319
319:
  %320 = load i64, ptr %12, align 8
  %321 = icmp eq i64 %320, 8
  br i1 %321, label %323, label %322
322:
  store i64 2, ptr %12, align 8
  br label %323
323:
  %324 = icmp eq i64 %316, 258
  br label %325
325:
  %326 = phi i1 [ true, %305 ], [ %324, %323 ], [ true, %306 ]
  br i1 %46, label %327, label %328
327:
  store i64 %21, ptr %126, align 8
  store i64 %24, ptr %128, align 8
  br label %328
328:
  br i1 %326, label %329, label %349
329:
  %330 = select i1 %46, i64 288, i64 280
  %331 = add i64 %330, %18
  %332 = inttoptr i64 %331 to ptr
  %333 = load i64, ptr %332, align 8
  %334 = icmp eq i64 %333, 0
  br i1 %334, label %353, label %335
335:
  %336 = add i64 %0, 88
  %337 = inttoptr i64 %336 to ptr
  %338 = load i64, ptr %337, align 8
  %339 = inttoptr i64 %338 to ptr
  %340 = tail call i64 %339(i64 %0, i64 %333)
  %341 = and i64 %340, -257
  %342 = icmp eq i64 %341, 2
  br i1 %342, label %347, label %343
343:
  %344 = load i64, ptr %12, align 8
  %345 = icmp eq i64 %344, 8
  br i1 %345, label %347, label %346
346:
  store i64 2, ptr %12, align 8
  br label %347
347:
  %348 = icmp eq i64 %340, 258
  br i1 %348, label %353, label %349
349:
  %350 = load i64, ptr %12, align 8
  %351 = icmp eq i64 %350, 0
  br i1 %351, label %352, label %353
352:
  store i64 1, ptr %302, align 8
  br label %353
353:
  br i1 %46, label %354, label %355
354:
  store i64 %21, ptr %126, align 8
  store i64 %24, ptr %128, align 8
  br label %387
355:
  store i64 %24, ptr %126, align 8
  store i64 %27, ptr %128, align 8
  %356 = load i64, ptr %12, align 8
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %358, label %387
358:
  %359 = add i64 %0, 248
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = icmp eq i64 %361, 0
  br i1 %362, label %363, label %367
363:
  %364 = load i64, ptr %9, align 8
  %365 = load i64, ptr %65, align 8
  %366 = icmp sgt i64 %364, %365
  br i1 %366, label %367, label %387
367:
  store i64 4, ptr %12, align 8
  br label %387
368:
  %369 = icmp eq i64 %85, 0
  br label %370
370:
  %371 = phi i1 [ true, %15 ], [ %369, %368 ]
  %372 = and i1 %46, %371
  br i1 %372, label %89, label %124
373:
  %374 = add i64 %0, 88
  %375 = inttoptr i64 %374 to ptr
  %376 = load i64, ptr %375, align 8
  %377 = inttoptr i64 %376 to ptr
  %378 = tail call i64 %377(i64 %0, i64 %154)
  %379 = and i64 %378, -257
  %380 = icmp eq i64 %379, 2
  br i1 %380, label %385, label %381
381:
  %382 = load i64, ptr %12, align 8
  %383 = icmp eq i64 %382, 8
  br i1 %383, label %385, label %384
384:
  store i64 2, ptr %12, align 8
  br label %385
385:
  %386 = icmp eq i64 %378, 258
  br i1 %386, label %158, label %289
387:
  %388 = load i64, ptr %12, align 8
  %389 = and i64 %388, 2
  %390 = icmp eq i64 %389, 0
  br i1 %390, label %392, label %391
391:
  store i64 %10, ptr %9, align 8
  br label %392
392:
  %393 = icmp eq i64 %7, 0
  br i1 %393, label %1087, label %394
394:
  %395 = load i64, ptr %12, align 8
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %397, label %1087
397:
  %398 = load i64, ptr %9, align 8
  %399 = add i64 %0, 208
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = icmp sgt i64 %398, %401
  br i1 %402, label %403, label %406
403:
  %404 = add i64 %7, 144
  %405 = inttoptr i64 %404 to ptr
  store i64 0, ptr %405, align 8
  store i64 4, ptr %12, align 8
  br label %1087
406:
  %407 = add i64 %7, 64
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = add i64 %0, 32
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = add i64 %0, 192
  %414 = inttoptr i64 %413 to ptr
  %415 = load i64, ptr %414, align 8
  %416 = add i64 %0, 176
  %417 = inttoptr i64 %416 to ptr
  %418 = load i64, ptr %417, align 8
  %419 = icmp sgt i64 %398, %10
  %420 = add i64 %409, 120
  %421 = inttoptr i64 %420 to ptr
  %422 = load i64, ptr %421, align 8
  br i1 %419, label %423, label %840
423:
  %424 = add i64 %0, 200
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = shl i64 %10, 3
  %428 = inttoptr i64 %409 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = mul nsw i64 %429, %427
  %431 = add nsw i64 %430, %426
  %432 = add i64 %409, 96
  %433 = inttoptr i64 %432 to ptr
  %434 = load i64, ptr %433, align 8
  %435 = add i64 %409, 104
  %436 = inttoptr i64 %435 to ptr
  %437 = load i64, ptr %436, align 8
  %438 = add i64 %409, 432
  %439 = inttoptr i64 %438 to ptr
  %440 = load i64, ptr %439, align 8
  %441 = icmp sgt i64 %440, 4
  br i1 %441, label %442, label %533
442:
  %443 = tail call i64 @llvm.usub.sat.i64(i64 %440, i64 12)
  %444 = icmp samesign ult i64 %440, 13
  br i1 %444, label %487, label %445
445:
  %446 = phi i64 [ %485, %445 ], [ 0, %442 ]
  %447 = phi i64 [ %484, %445 ], [ -7046029254386353131, %442 ]
  %448 = shl nsw i64 %446, 3
  %449 = add nsw i64 %448, %431
  %450 = inttoptr i64 %449 to ptr
  %451 = load <8 x i32>, ptr %450, align 8
  %452 = add i64 %449, 32
  %453 = inttoptr i64 %452 to ptr
  %454 = load <8 x i32>, ptr %453, align 8
  %455 = add i64 %449, 64
  %456 = inttoptr i64 %455 to ptr
  %457 = load <8 x i32>, ptr %456, align 8
  %458 = add <8 x i32> %451, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %459 = bitcast <8 x i32> %458 to <4 x i64>
  %460 = bitcast <8 x i32> %458 to <4 x i64>
  %461 = and <4 x i64> %460, splat (i64 4294967295)
  %462 = lshr <4 x i64> %459, splat (i64 32)
  %463 = mul nuw <4 x i64> %461, %462
  %464 = add <8 x i32> %454, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %465 = bitcast <8 x i32> %464 to <4 x i64>
  %466 = bitcast <8 x i32> %464 to <4 x i64>
  %467 = and <4 x i64> %466, splat (i64 4294967295)
  %468 = lshr <4 x i64> %465, splat (i64 32)
  %469 = mul nuw <4 x i64> %467, %468
  %470 = add <8 x i32> %457, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %471 = bitcast <8 x i32> %470 to <4 x i64>
  %472 = bitcast <8 x i32> %470 to <4 x i64>
  %473 = and <4 x i64> %472, splat (i64 4294967295)
  %474 = lshr <4 x i64> %471, splat (i64 32)
  %475 = mul nuw <4 x i64> %473, %474
  %476 = add <4 x i64> %469, %463
  %477 = add <4 x i64> %476, %475
  %478 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %477)
  %479 = xor i64 %478, %447
  %480 = zext i64 %479 to i128
  %481 = mul nuw i128 %480, 15485907386658061715
  %482 = lshr i128 %481, 64
  %483 = xor i128 %482, %481
  %484 = trunc i128 %483 to i64
  %485 = add nuw nsw i64 %446, 12
  %486 = icmp slt i64 %485, %443
  br i1 %486, label %445, label %487
487:
  %488 = phi i64 [ -7046029254386353131, %442 ], [ %484, %445 ]
  %489 = shl nsw i64 %443, 3
  %490 = add nsw i64 %489, %431
  %491 = sub nsw i64 %440, %443
  %492 = inttoptr i64 %490 to ptr
  %493 = load <8 x i32>, ptr %492, align 8
  %494 = shl i64 %491, 2
  %495 = and i64 %494, -8
  %496 = add i64 %490, -16
  %497 = add i64 %496, %495
  %498 = inttoptr i64 %497 to ptr
  %499 = load <8 x i32>, ptr %498, align 8
  %500 = shl i64 %440, 3
  %501 = add i64 %431, -32
  %502 = add i64 %501, %500
  %503 = inttoptr i64 %502 to ptr
  %504 = load <8 x i32>, ptr %503, align 8
  %505 = add <8 x i32> %493, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %506 = bitcast <8 x i32> %505 to <4 x i64>
  %507 = bitcast <8 x i32> %505 to <4 x i64>
  %508 = and <4 x i64> %507, splat (i64 4294967295)
  %509 = lshr <4 x i64> %506, splat (i64 32)
  %510 = mul nuw <4 x i64> %508, %509
  %511 = add <8 x i32> %499, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %512 = bitcast <8 x i32> %511 to <4 x i64>
  %513 = bitcast <8 x i32> %511 to <4 x i64>
  %514 = and <4 x i64> %513, splat (i64 4294967295)
  %515 = lshr <4 x i64> %512, splat (i64 32)
  %516 = mul nuw <4 x i64> %514, %515
  %517 = add <8 x i32> %504, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %518 = bitcast <8 x i32> %517 to <4 x i64>
  %519 = bitcast <8 x i32> %517 to <4 x i64>
  %520 = and <4 x i64> %519, splat (i64 4294967295)
  %521 = lshr <4 x i64> %518, splat (i64 32)
  %522 = mul nuw <4 x i64> %520, %521
  %523 = add <4 x i64> %516, %510
  %524 = add <4 x i64> %523, %522
  %525 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %524)
  %526 = xor i64 %525, %488
  %527 = zext i64 %526 to i128
  %528 = mul nuw i128 %527, 15485907386658061715
  %529 = lshr i128 %528, 64
  %530 = xor i128 %529, %528
  %531 = trunc i128 %530 to i64
  %532 = and i64 %440, 1
  br label %593
533:
  %534 = add nsw i64 %440, -1
  %535 = icmp slt i64 %440, 2
  br i1 %535, label %536, label %561
536:
  %537 = phi i64 [ -7046029254386353131, %561 ], [ -7046029254386353131, %533 ], [ %591, %571 ]
  %538 = and i64 %440, 1
  %539 = icmp eq i64 %538, 0
  br i1 %539, label %546, label %540
540:
  %541 = shl i64 %534, 3
  %542 = add i64 %541, %431
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = xor i64 %544, %537
  br label %546
546:
  %547 = phi i64 [ %545, %540 ], [ %537, %536 ]
  %548 = lshr i64 %547, 32
  %549 = xor i64 %548, %547
  %550 = mul i64 %549, -2960836687051489901
  %551 = lshr i64 %550, 32
  %552 = xor i64 %551, %550
  %553 = mul i64 %552, -2960836687051489901
  %554 = lshr i64 %553, 32
  %555 = xor i64 %554, %553
  %556 = tail call i64 @llvm.usub.sat.i64(i64 %440, i64 12)
  %557 = shl nsw i64 %556, 3
  %558 = add nsw i64 %557, %431
  %559 = sub nsw i64 %440, %556
  %560 = inttoptr i64 %558 to ptr
  br label %593
561:
  %562 = and i64 %534, -9223372036854775807
  %563 = icmp eq i64 %562, 1
  %564 = icmp ne i64 %440, 2
  %565 = zext i1 %564 to i64
  %566 = zext i1 %563 to i64
  %567 = add nuw nsw i64 %566, %565
  %568 = icmp eq i64 %567, 0
  br i1 %568, label %536, label %569
569:
  %570 = add i64 %431, 8
  br label %571
571:
  %572 = phi i64 [ -7046029254386353131, %569 ], [ %591, %571 ]
  %573 = phi i64 [ 0, %569 ], [ %576, %571 ]
  %574 = phi i64 [ %567, %569 ], [ %575, %571 ]
  %575 = add nsw i64 %574, -1
  %576 = add nuw nsw i64 %573, 2
  %577 = shl i64 %573, 3
  %578 = add i64 %577, %431
  %579 = inttoptr i64 %578 to ptr
  %580 = load i64, ptr %579, align 8
  %581 = xor i64 %580, -2960836687051489901
  %582 = add i64 %570, %577
  %583 = inttoptr i64 %582 to ptr
  %584 = load i64, ptr %583, align 8
  %585 = xor i64 %584, %572
  %586 = zext i64 %581 to i128
  %587 = zext i64 %585 to i128
  %588 = mul nuw i128 %587, %586
  %589 = lshr i128 %588, 64
  %590 = xor i128 %589, %588
  %591 = trunc i128 %590 to i64
  %592 = icmp samesign ugt i64 %574, 1
  br i1 %592, label %571, label %536
593:
  %594 = phi ptr [ %560, %546 ], [ %492, %487 ]
  %595 = phi i64 [ %559, %546 ], [ %491, %487 ]
  %596 = phi i64 [ %558, %546 ], [ %490, %487 ]
  %597 = phi i64 [ %557, %546 ], [ %489, %487 ]
  %598 = phi i64 [ %556, %546 ], [ %443, %487 ]
  %599 = phi i64 [ %538, %546 ], [ %532, %487 ]
  %600 = phi i64 [ %555, %546 ], [ %531, %487 ]
  %601 = or i64 %600, 4294967296
  %602 = add i64 %409, 64
  %603 = inttoptr i64 %602 to ptr
  %604 = load i64, ptr %603, align 8
  %605 = shl i64 64, %437
  %606 = add nsw i64 %605, -1
  %607 = sub nsw i64 64, %437
  %608 = lshr i64 %601, %607
  %609 = shl nsw i64 %608, 6
  %610 = lshr i64 %601, 32
  %611 = trunc nuw i64 %610 to i32
  %612 = insertelement <8 x i32> poison, i32 %611, i64 0
  %613 = shufflevector <8 x i32> %612, <8 x i32> poison, <8 x i32> zeroinitializer
  %614 = shl nsw i64 %429, 3
  %615 = icmp sgt i64 %440, 3
  %616 = and i64 %440, 2
  %617 = icmp eq i64 %616, 0
  %618 = inttoptr i64 %431 to ptr
  %619 = icmp eq i64 %599, 0
  %620 = icmp sgt i64 %598, 0
  %621 = add nsw i64 %595, -4
  %622 = shl i64 %621, 2
  %623 = and i64 %622, -8
  %624 = shl i64 %621, 3
  %625 = add i64 %623, %596
  %626 = inttoptr i64 %625 to ptr
  %627 = add i64 %624, %596
  %628 = inttoptr i64 %627 to ptr
  br label %642
629:
  %630 = add i64 %409, 136
  %631 = inttoptr i64 %630 to ptr
  %632 = load i64, ptr %631, align 8
  %633 = icmp slt i64 %422, %632
  br i1 %633, label %634, label %950
634:
  %635 = add nsw i64 %422, 1
  store i64 %635, ptr %421, align 8
  %636 = load i64, ptr %603, align 8
  %637 = load i64, ptr %428, align 8
  %638 = shl i64 %422, 3
  %639 = mul i64 %638, %637
  %640 = add nsw i64 %639, %636
  %641 = icmp slt i64 %429, 4
  br i1 %641, label %769, label %758
642:
  %643 = phi i64 [ %609, %593 ], [ %755, %753 ]
  %644 = add nsw i64 %643, %434
  %645 = inttoptr i64 %644 to ptr
  %646 = load <16 x i32>, ptr %645, align 64
  %647 = shufflevector <16 x i32> %646, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %648 = icmp eq <8 x i32> %647, %613
  %649 = bitcast <8 x i1> %648 to i8
  %650 = icmp eq i8 %649, 0
  br i1 %650, label %749, label %651
651:
  %652 = zext i8 %649 to i64
  br label %653
653:
  %654 = phi i64 [ %747, %745 ], [ %652, %651 ]
  %655 = tail call i64 @llvm.cttz.i64(i64 %654, i1 true)
  %656 = shl nuw nsw i64 %655, 3
  %657 = add i64 %656, %644
  %658 = inttoptr i64 %657 to ptr
  %659 = load i64, ptr %658, align 8
  %660 = and i64 %659, 4294967295
  %661 = add nsw i64 %660, -1
  %662 = mul nsw i64 %614, %661
  %663 = add nsw i64 %662, %604
  br i1 %615, label %664, label %721
664:
  br i1 %620, label %665, label %698
665:
  %666 = phi i64 [ %696, %665 ], [ 0, %664 ]
  %667 = phi i64 [ %695, %665 ], [ 0, %664 ]
  %668 = shl nsw i64 %666, 3
  %669 = add nsw i64 %668, %663
  %670 = add nsw i64 %668, %431
  %671 = inttoptr i64 %669 to ptr
  %672 = load <4 x i64>, ptr %671, align 8
  %673 = add i64 %669, 32
  %674 = inttoptr i64 %673 to ptr
  %675 = load <4 x i64>, ptr %674, align 8
  %676 = add i64 %669, 64
  %677 = inttoptr i64 %676 to ptr
  %678 = load <4 x i64>, ptr %677, align 8
  %679 = inttoptr i64 %670 to ptr
  %680 = load <4 x i64>, ptr %679, align 8
  %681 = add i64 %670, 32
  %682 = inttoptr i64 %681 to ptr
  %683 = load <4 x i64>, ptr %682, align 8
  %684 = add i64 %670, 64
  %685 = inttoptr i64 %684 to ptr
  %686 = load <4 x i64>, ptr %685, align 8
  %687 = icmp ne <4 x i64> %672, %680
  %688 = icmp ne <4 x i64> %675, %683
  %689 = or <4 x i1> %687, %688
  %690 = icmp ne <4 x i64> %678, %686
  %691 = or <4 x i1> %689, %690
  %692 = bitcast <4 x i1> %691 to i4
  %693 = icmp ne i4 %692, 0
  %694 = zext i1 %693 to i64
  %695 = or i64 %667, %694
  %696 = add nuw nsw i64 %666, 12
  %697 = icmp slt i64 %696, %598
  br i1 %697, label %665, label %698
698:
  %699 = phi i64 [ 0, %664 ], [ %695, %665 ]
  %700 = add nsw i64 %663, %597
  %701 = inttoptr i64 %700 to ptr
  %702 = load <4 x i64>, ptr %701, align 8
  %703 = add i64 %700, %623
  %704 = inttoptr i64 %703 to ptr
  %705 = load <4 x i64>, ptr %704, align 8
  %706 = add i64 %700, %624
  %707 = inttoptr i64 %706 to ptr
  %708 = load <4 x i64>, ptr %707, align 8
  %709 = load <4 x i64>, ptr %594, align 8
  %710 = load <4 x i64>, ptr %626, align 8
  %711 = load <4 x i64>, ptr %628, align 8
  %712 = icmp ne <4 x i64> %702, %709
  %713 = icmp ne <4 x i64> %705, %710
  %714 = or <4 x i1> %712, %713
  %715 = icmp ne <4 x i64> %708, %711
  %716 = or <4 x i1> %714, %715
  %717 = bitcast <4 x i1> %716 to i4
  %718 = icmp ne i4 %717, 0
  %719 = zext i1 %718 to i64
  %720 = or i64 %699, %719
  br label %742
721:
  br i1 %617, label %729, label %722
722:
  %723 = inttoptr i64 %663 to ptr
  %724 = load <2 x i64>, ptr %723, align 8
  %725 = load <2 x i64>, ptr %618, align 8
  %726 = icmp ne <2 x i64> %724, %725
  %727 = bitcast <2 x i1> %726 to i2
  %728 = zext i2 %727 to i64
  br label %729
729:
  %730 = phi i64 [ %728, %722 ], [ 0, %721 ]
  %731 = phi i64 [ 16, %722 ], [ 0, %721 ]
  br i1 %619, label %742, label %732
732:
  %733 = add i64 %731, %663
  %734 = inttoptr i64 %733 to ptr
  %735 = load i64, ptr %734, align 8
  %736 = add i64 %731, %431
  %737 = inttoptr i64 %736 to ptr
  %738 = load i64, ptr %737, align 8
  %739 = icmp ne i64 %735, %738
  %740 = zext i1 %739 to i64
  %741 = or i64 %730, %740
  br label %742
742:
  %743 = phi i64 [ %720, %698 ], [ %741, %732 ], [ %730, %729 ]
  %744 = icmp eq i64 %743, 0
  br i1 %744, label %756, label %745
745:
  %746 = add nsw i64 %654, -1
  %747 = and i64 %746, %654
  %748 = icmp eq i64 %747, 0
  br i1 %748, label %749, label %653
749:
  %750 = icmp eq <8 x i32> %647, zeroinitializer
  %751 = bitcast <8 x i1> %750 to i8
  %752 = icmp eq i8 %751, 0
  br i1 %752, label %753, label %629
753:
  %754 = add nsw i64 %643, 64
  %755 = and i64 %754, %606
  br label %642
756:
  %757 = icmp eq i64 %660, 0
  br i1 %757, label %629, label %950
758:
  %759 = phi i64 [ %767, %758 ], [ 4, %634 ]
  %760 = phi i64 [ %759, %758 ], [ 0, %634 ]
  %761 = shl nsw i64 %760, 3
  %762 = add nsw i64 %761, %431
  %763 = add nsw i64 %761, %640
  %764 = inttoptr i64 %762 to ptr
  %765 = load <4 x i64>, ptr %764, align 8
  %766 = inttoptr i64 %763 to ptr
  store <4 x i64> %765, ptr %766, align 8
  %767 = add nuw nsw i64 %759, 4
  %768 = icmp sgt i64 %767, %429
  br i1 %768, label %769, label %758
769:
  %770 = phi i64 [ 0, %634 ], [ %759, %758 ]
  %771 = and i64 %429, 2
  %772 = icmp eq i64 %771, 0
  br i1 %772, label %781, label %773
773:
  %774 = shl nsw i64 %770, 3
  %775 = add nsw i64 %774, %431
  %776 = add nsw i64 %774, %640
  %777 = inttoptr i64 %775 to ptr
  %778 = load <2 x i64>, ptr %777, align 8
  %779 = inttoptr i64 %776 to ptr
  store <2 x i64> %778, ptr %779, align 8
  %780 = or disjoint i64 %770, 2
  br label %781
781:
  %782 = phi i64 [ %780, %773 ], [ %770, %769 ]
  %783 = and i64 %429, 1
  %784 = icmp eq i64 %783, 0
  br i1 %784, label %792, label %785
785:
  %786 = shl i64 %782, 3
  %787 = add i64 %786, %431
  %788 = inttoptr i64 %787 to ptr
  %789 = load i64, ptr %788, align 8
  %790 = add i64 %786, %640
  %791 = inttoptr i64 %790 to ptr
  store i64 %789, ptr %791, align 8
  br label %792
792:
  %793 = add i64 %409, 88
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = add i64 %409, 168
  %797 = inttoptr i64 %796 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = trunc i64 %798 to i32
  %800 = shl i64 %422, 2
  %801 = add i64 %795, %800
  %802 = inttoptr i64 %801 to ptr
  store i32 %799, ptr %802, align 4
  %803 = and i64 %601, -4294967296
  %804 = or i64 %803, %635
  %805 = lshr i64 %804, %607
  %806 = shl nsw i64 %805, 6
  %807 = add nsw i64 %806, %434
  %808 = inttoptr i64 %807 to ptr
  %809 = load <16 x i32>, ptr %808, align 64
  %810 = shufflevector <16 x i32> %809, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %811 = icmp eq <8 x i32> %810, zeroinitializer
  %812 = bitcast <8 x i1> %811 to i8
  %813 = icmp eq i8 %812, 0
  br i1 %813, label %814, label %827
814:
  %815 = phi i64 [ %823, %814 ], [ 0, %792 ]
  %816 = phi i64 [ %818, %814 ], [ %806, %792 ]
  %817 = add nsw i64 %816, 64
  %818 = and i64 %817, %606
  %819 = add nsw i64 %818, %434
  %820 = inttoptr i64 %819 to ptr
  %821 = load <16 x i32>, ptr %820, align 64
  %822 = shufflevector <16 x i32> %821, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %823 = add nuw nsw i64 %815, 1
  %824 = icmp eq <8 x i32> %822, zeroinitializer
  %825 = bitcast <8 x i1> %824 to i8
  %826 = icmp eq i8 %825, 0
  br i1 %826, label %814, label %827
827:
  %828 = phi i64 [ %807, %792 ], [ %819, %814 ]
  %829 = phi i64 [ 0, %792 ], [ %823, %814 ]
  %830 = phi i8 [ %812, %792 ], [ %825, %814 ]
  %831 = tail call i8 @llvm.cttz.i8(i8 %830, i1 true)
  %832 = shl nuw nsw i8 %831, 3
  %833 = zext nneg i8 %832 to i64
  %834 = add i64 %828, %833
  %835 = inttoptr i64 %834 to ptr
  store i64 %804, ptr %835, align 8
  %836 = add i64 %409, 152
  %837 = inttoptr i64 %836 to ptr
  %838 = load i64, ptr %837, align 8
  %839 = tail call i64 @llvm.smax.i64(i64 %838, i64 %829)
  store i64 %839, ptr %837, align 8
  br label %950
840:
  %841 = phi i64 [ %422, %406 ], [ %951, %950 ], [ %951, %1002 ], [ %951, %998 ]
  %842 = icmp slt i64 %841, 0
  br i1 %842, label %843, label %846
843:
  %844 = add i64 %7, 144
  %845 = inttoptr i64 %844 to ptr
  store i64 4, ptr %845, align 8
  store i64 4, ptr %12, align 8
  br label %1087
846:
  %847 = icmp eq i64 %841, %422
  br i1 %847, label %848, label %932
848:
  %849 = load i64, ptr %408, align 8
  %850 = add i64 %849, 120
  %851 = inttoptr i64 %850 to ptr
  %852 = load i64, ptr %851, align 8
  %853 = add i64 %849, 184
  %854 = inttoptr i64 %853 to ptr
  %855 = load i64, ptr %854, align 8
  %856 = add nsw i64 %855, 1
  %857 = add i64 %7, 112
  %858 = inttoptr i64 %857 to ptr
  %859 = load i64, ptr %858, align 8
  %860 = icmp sgt i64 %852, %859
  %861 = zext i1 %860 to i64
  %862 = add nsw i64 %856, %861
  %863 = add i64 %7, 104
  %864 = inttoptr i64 %863 to ptr
  %865 = load i64, ptr %864, align 8
  %866 = add i64 %0, 232
  %867 = inttoptr i64 %866 to ptr
  %868 = load i64, ptr %867, align 8
  %869 = add nsw i64 %868, %865
  %870 = add i64 %7, 120
  %871 = inttoptr i64 %870 to ptr
  %872 = load i64, ptr %871, align 8
  %873 = tail call i64 @llvm.smax.i64(i64 %872, i64 %862)
  %874 = add i64 %7, 96
  %875 = inttoptr i64 %874 to ptr
  %876 = load i64, ptr %875, align 8
  %877 = sub nsw i64 %852, %876
  %878 = add i64 %7, 32
  br label %881
879:
  %880 = icmp eq i64 %883, 4
  br i1 %880, label %1010, label %881
881:
  %882 = phi i64 [ 0, %848 ], [ %883, %879 ]
  %883 = add nuw nsw i64 %882, 1
  switch i64 %882, label %1009 [
    i64 0, label %884
    i64 3, label %895
    i64 1, label %893
    i64 2, label %894
  ]
884:
  %885 = phi i64 [ %873, %895 ], [ %852, %893 ], [ %877, %894 ], [ %869, %881 ]
  %886 = shl nuw nsw i64 %882, 3
  %887 = add i64 %886, %7
  %888 = inttoptr i64 %887 to ptr
  store i64 %885, ptr %888, align 8
  %889 = add i64 %878, %886
  %890 = inttoptr i64 %889 to ptr
  %891 = load i64, ptr %890, align 8
  %892 = icmp eq i64 %891, 0
  br i1 %892, label %879, label %896
893:
  br label %884
894:
  br label %884
895:
  br label %884
896:
  %897 = shl i64 %885, 1
  %898 = and i64 %897, 4294967294
  %899 = or disjoint i64 %898, 1
  %900 = load i64, ptr %3, align 8
  %901 = icmp slt i64 %885, 1073741824
  %902 = select i1 %901, i64 %899, i64 0
  %903 = shl i64 %891, 3
  %904 = add i64 %900, %903
  %905 = inttoptr i64 %904 to ptr
  store i64 %902, ptr %905, align 8
  br label %879
906:
  %907 = icmp eq i64 %415, 0
  br i1 %907, label %908, label %939
908:
  %909 = add i64 %412, 280
  %910 = inttoptr i64 %909 to ptr
  %911 = load i64, ptr %910, align 8
  %912 = icmp eq i64 %911, 0
  br i1 %912, label %1087, label %913
913:
  %914 = add i64 %0, 88
  %915 = inttoptr i64 %914 to ptr
  %916 = load i64, ptr %915, align 8
  %917 = inttoptr i64 %916 to ptr
  %918 = tail call i64 %917(i64 %0, i64 %911)
  %919 = and i64 %918, -257
  %920 = icmp eq i64 %919, 2
  br i1 %920, label %925, label %921
921:
  %922 = load i64, ptr %12, align 8
  %923 = icmp eq i64 %922, 8
  br i1 %923, label %925, label %924
924:
  store i64 2, ptr %12, align 8
  br label %925
925:
  %926 = icmp eq i64 %918, 258
  br i1 %926, label %1087, label %927
927:
  %928 = add i64 %7, 144
  %929 = inttoptr i64 %928 to ptr
  br i1 %419, label %930, label %931
930:
  store i64 5, ptr %929, align 8
  store i64 4, ptr %12, align 8
  br label %1087
931:
  store i64 6, ptr %929, align 8
  store i64 4, ptr %12, align 8
  br label %1087
932:
  %933 = icmp eq i64 %415, 0
  br i1 %933, label %1087, label %934
934:
  %935 = add i64 %0, 56
  %936 = inttoptr i64 %935 to ptr
  %937 = add i64 %0, 64
  %938 = inttoptr i64 %937 to ptr
  br label %939
939:
  %940 = phi ptr [ %938, %934 ], [ %1017, %906 ]
  %941 = phi ptr [ %936, %934 ], [ %1015, %906 ]
  store i64 %415, ptr %941, align 8
  store i64 %418, ptr %940, align 8
  %942 = load i64, ptr %411, align 8
  %943 = add i64 %942, 288
  %944 = inttoptr i64 %943 to ptr
  %945 = load i64, ptr %944, align 8
  %946 = icmp eq i64 %945, 0
  br i1 %946, label %1087, label %1054
947:
  %948 = add i64 %7, 144
  %949 = inttoptr i64 %948 to ptr
  store i64 6, ptr %949, align 8
  store i64 4, ptr %12, align 8
  br label %1087
950:
  %951 = phi i64 [ %422, %827 ], [ -1, %629 ], [ %661, %756 ]
  %952 = add i64 %7, 136
  %953 = inttoptr i64 %952 to ptr
  %954 = load i64, ptr %953, align 8
  %955 = icmp eq i64 %954, 0
  br i1 %955, label %840, label %956
956:
  %957 = add i64 %7, 128
  %958 = inttoptr i64 %957 to ptr
  %959 = load i64, ptr %958, align 8
  %960 = add i64 %427, 8
  %961 = mul i64 %954, %960
  %962 = add nsw i64 %959, %961
  %963 = load i64, ptr %408, align 8
  %964 = add i64 %963, 168
  %965 = inttoptr i64 %964 to ptr
  %966 = load i64, ptr %965, align 8
  %967 = trunc i64 %966 to i32
  %968 = inttoptr i64 %962 to ptr
  store i32 %967, ptr %968, align 4
  %969 = trunc i64 %951 to i32
  %970 = add i64 %962, 4
  %971 = inttoptr i64 %970 to ptr
  store i32 %969, ptr %971, align 4
  %972 = add nsw i64 %962, 8
  %973 = add nsw i64 %954, -1
  %974 = icmp sgt i64 %954, 4
  br i1 %974, label %975, label %986
975:
  %976 = phi i64 [ %984, %975 ], [ 4, %956 ]
  %977 = phi i64 [ %976, %975 ], [ 0, %956 ]
  %978 = shl nsw i64 %977, 3
  %979 = add nsw i64 %978, %418
  %980 = add nsw i64 %978, %972
  %981 = inttoptr i64 %979 to ptr
  %982 = load <4 x i64>, ptr %981, align 8
  %983 = inttoptr i64 %980 to ptr
  store <4 x i64> %982, ptr %983, align 8
  %984 = add nuw nsw i64 %976, 4
  %985 = icmp slt i64 %984, %954
  br i1 %985, label %975, label %986
986:
  %987 = phi i64 [ 0, %956 ], [ %976, %975 ]
  %988 = and i64 %973, 2
  %989 = icmp eq i64 %988, 0
  br i1 %989, label %998, label %990
990:
  %991 = shl nsw i64 %987, 3
  %992 = add nsw i64 %991, %418
  %993 = add nsw i64 %991, %972
  %994 = inttoptr i64 %992 to ptr
  %995 = load <2 x i64>, ptr %994, align 8
  %996 = inttoptr i64 %993 to ptr
  store <2 x i64> %995, ptr %996, align 8
  %997 = or disjoint i64 %987, 2
  br label %998
998:
  %999 = phi i64 [ %997, %990 ], [ %987, %986 ]
  %1000 = and i64 %973, 1
  %1001 = icmp eq i64 %1000, 0
  br i1 %1001, label %840, label %1002
1002:
  %1003 = shl i64 %999, 3
  %1004 = add i64 %1003, %418
  %1005 = inttoptr i64 %1004 to ptr
  %1006 = load i64, ptr %1005, align 8
  %1007 = add i64 %1003, %972
  %1008 = inttoptr i64 %1007 to ptr
  store i64 %1006, ptr %1008, align 8
  br label %840
1009:
  unreachable
1010:
  %1011 = add i64 %0, 184
  %1012 = inttoptr i64 %1011 to ptr
  %1013 = load i64, ptr %1012, align 8
  %1014 = add i64 %0, 56
  %1015 = inttoptr i64 %1014 to ptr
  store i64 %418, ptr %1015, align 8
  %1016 = add i64 %0, 64
  %1017 = inttoptr i64 %1016 to ptr
  store i64 %1013, ptr %1017, align 8
  %1018 = load i64, ptr %411, align 8
  %1019 = add i64 %1018, 272
  %1020 = inttoptr i64 %1019 to ptr
  %1021 = load i64, ptr %1020, align 8
  %1022 = icmp eq i64 %1021, 0
  br i1 %1022, label %906, label %1023
1023:
  %1024 = add i64 %0, 88
  %1025 = inttoptr i64 %1024 to ptr
  %1026 = load i64, ptr %1025, align 8
  %1027 = inttoptr i64 %1026 to ptr
  %1028 = tail call i64 %1027(i64 %0, i64 %1021)
  %1029 = and i64 %1028, -257
  %1030 = icmp eq i64 %1029, 2
  br i1 %1030, label %1035, label %1031
1031:
  %1032 = load i64, ptr %12, align 8
  %1033 = icmp eq i64 %1032, 8
  br i1 %1033, label %1035, label %1034
1034:
  store i64 2, ptr %12, align 8
  br label %1035
1035:
  %1036 = icmp eq i64 %1028, 258
  br i1 %1036, label %906, label %1037
1037:
  %1038 = load i64, ptr %12, align 8
  %1039 = icmp eq i64 %1038, 0
  br i1 %1039, label %1040, label %927
1040:
  %1041 = add i64 %7, 80
  %1042 = inttoptr i64 %1041 to ptr
  %1043 = load i64, ptr %1042, align 8
  %1044 = icmp eq i64 %1043, 0
  br i1 %1044, label %927, label %1045
1045:
  %1046 = load i64, ptr %408, align 8
  %1047 = add i64 %1046, 168
  %1048 = inttoptr i64 %1047 to ptr
  %1049 = load i64, ptr %1048, align 8
  %1050 = load i64, ptr %867, align 8
  %1051 = add nsw i64 %1050, -1
  %1052 = inttoptr i64 %1043 to ptr
  %1053 = tail call i64 %1052(i64 %1049, i64 %1051, i64 34)
  br label %906
1054:
  %1055 = add i64 %0, 88
  %1056 = inttoptr i64 %1055 to ptr
  %1057 = load i64, ptr %1056, align 8
  %1058 = inttoptr i64 %1057 to ptr
  %1059 = tail call i64 %1058(i64 %0, i64 %945)
  %1060 = and i64 %1059, -257
  %1061 = icmp eq i64 %1060, 2
  br i1 %1061, label %1066, label %1062
1062:
  %1063 = load i64, ptr %12, align 8
  %1064 = icmp eq i64 %1063, 8
  br i1 %1064, label %1066, label %1065
1065:
  store i64 2, ptr %12, align 8
  br label %1066
1066:
  %1067 = icmp eq i64 %1059, 258
  br i1 %1067, label %1087, label %1068
1068:
  %1069 = load i64, ptr %12, align 8
  %1070 = icmp eq i64 %1069, 0
  br i1 %1070, label %1071, label %947
1071:
  %1072 = add i64 %7, 80
  %1073 = inttoptr i64 %1072 to ptr
  %1074 = load i64, ptr %1073, align 8
  %1075 = icmp eq i64 %1074, 0
  br i1 %1075, label %947, label %1076
1076:
  %1077 = load i64, ptr %408, align 8
  %1078 = add i64 %1077, 168
  %1079 = inttoptr i64 %1078 to ptr
  %1080 = load i64, ptr %1079, align 8
  %1081 = add i64 %0, 232
  %1082 = inttoptr i64 %1081 to ptr
  %1083 = load i64, ptr %1082, align 8
  %1084 = add nsw i64 %1083, -1
  %1085 = inttoptr i64 %1074 to ptr
  %1086 = tail call i64 %1085(i64 %1080, i64 %1084, i64 36)
  br label %1087
1087:
  ret i64 0
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @explore(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 368
  %6 = load i64, ptr %5, align 8
  %7 = icmp sgt i64 %6, 0
  br i1 %7, label %8, label %829
8:
  %9 = add i64 %3, 144
  %10 = inttoptr i64 %9 to ptr
  %11 = getelementptr i8, ptr %0, i64 120
  %12 = getelementptr i8, ptr %0, i64 232
  %13 = getelementptr i8, ptr %0, i64 128
  %14 = add i64 %3, 112
  %15 = inttoptr i64 %14 to ptr
  %16 = add i64 %2, 232
  %17 = inttoptr i64 %16 to ptr
  %18 = add i64 %3, 64
  %19 = inttoptr i64 %18 to ptr
  %20 = add i64 %3, 104
  %21 = inttoptr i64 %20 to ptr
  %22 = add i64 %3, 120
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %3, 96
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %3, 32
  %27 = add i64 %2, 512
  %28 = inttoptr i64 %27 to ptr
  %29 = getelementptr i8, ptr %0, i64 168
  %30 = getelementptr i8, ptr %0, i64 224
  %31 = add i64 %2, 32
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %2, 192
  %34 = inttoptr i64 %33 to ptr
  %35 = add i64 %2, 200
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %2, 208
  %38 = inttoptr i64 %37 to ptr
  %39 = add i64 %2, 400
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %2, 392
  %42 = inttoptr i64 %41 to ptr
  %43 = add i64 %2, 280
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %2, 40
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %2, 112
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %2, 48
  %50 = inttoptr i64 %49 to ptr
  %51 = add i64 %2, 128
  %52 = inttoptr i64 %51 to ptr
  %53 = add i64 %2, 176
  %54 = inttoptr i64 %53 to ptr
  %55 = add i64 %2, 56
  %56 = inttoptr i64 %55 to ptr
  %57 = add i64 %2, 64
  %58 = inttoptr i64 %57 to ptr
  %59 = add i64 %2, 184
  %60 = inttoptr i64 %59 to ptr
  %61 = add i64 %2, 72
  %62 = inttoptr i64 %61 to ptr
  %63 = add i64 %2, 80
  %64 = inttoptr i64 %63 to ptr
  %65 = add i64 %2, 224
  %66 = inttoptr i64 %65 to ptr
  %67 = add i64 %2, 240
  %68 = inttoptr i64 %67 to ptr
  %69 = add i64 %2, 248
  %70 = inttoptr i64 %69 to ptr
  %71 = add i64 %2, 256
  %72 = inttoptr i64 %71 to ptr
  %73 = add i64 %2, 264
  %74 = inttoptr i64 %73 to ptr
  %75 = add i64 %2, 88
  %76 = inttoptr i64 %75 to ptr
  %77 = add i64 %2, 288
  %78 = inttoptr i64 %77 to ptr
  %79 = add i64 %2, 384
  %80 = inttoptr i64 %79 to ptr
  %81 = getelementptr i8, ptr %0, i64 392
  %82 = add i64 %3, 24
  %83 = inttoptr i64 %82 to ptr
  %84 = getelementptr i8, ptr %0, i64 360
  %85 = getelementptr i8, ptr %0, i64 336
  %86 = getelementptr i8, ptr %0, i64 384
  %87 = getelementptr i8, ptr %0, i64 328
  %88 = add i64 %3, 136
  %89 = inttoptr i64 %88 to ptr
  %90 = add i64 %3, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = getelementptr i8, ptr %0, i64 48
  %93 = add i64 %3, 88
  %94 = inttoptr i64 %93 to ptr
  %95 = getelementptr i8, ptr %0, i64 88
  %96 = add i64 %3, 72
  %97 = inttoptr i64 %96 to ptr
  %98 = getelementptr i8, ptr %0, i64 184
  %99 = getelementptr i8, ptr %0, i64 176
  %100 = getelementptr i8, ptr %0, i64 192
  %101 = load i64, ptr %10, align 8
  br label %102
102:
  %103 = phi i64 [ %101, %8 ], [ %387, %386 ]
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %105, label %829
105:
  %106 = load i64, ptr %11, align 8
  %107 = load i64, ptr %12, align 8
  %108 = add nsw i64 %107, %106
  %109 = load i64, ptr %13, align 8
  %110 = icmp sgt i64 %108, %109
  br i1 %110, label %829, label %111
111:
  store i64 %106, ptr %15, align 8
  store i64 0, ptr %17, align 8
  %112 = load i64, ptr %19, align 8
  %113 = add i64 %112, 120
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add i64 %112, 184
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add nsw i64 %118, 1
  %120 = load i64, ptr %15, align 8
  %121 = icmp sgt i64 %115, %120
  %122 = zext i1 %121 to i64
  %123 = add nsw i64 %119, %122
  %124 = load i64, ptr %21, align 8
  %125 = load i64, ptr %23, align 8
  %126 = tail call i64 @llvm.smax.i64(i64 %125, i64 %123)
  %127 = load i64, ptr %25, align 8
  %128 = sub nsw i64 %115, %127
  br label %131
129:
  %130 = icmp eq i64 %133, 4
  br i1 %130, label %391, label %131
131:
  %132 = phi i64 [ 0, %111 ], [ %133, %129 ]
  %133 = add nuw nsw i64 %132, 1
  switch i64 %132, label %390 [
    i64 0, label %134
    i64 3, label %145
    i64 1, label %143
    i64 2, label %144
  ]
134:
  %135 = phi i64 [ %126, %145 ], [ %115, %143 ], [ %128, %144 ], [ %124, %131 ]
  %136 = shl nuw nsw i64 %132, 3
  %137 = add i64 %136, %3
  %138 = inttoptr i64 %137 to ptr
  store i64 %135, ptr %138, align 8
  %139 = add i64 %136, %26
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, 0
  br i1 %142, label %129, label %146
143:
  br label %134
144:
  br label %134
145:
  br label %134
146:
  %147 = shl i64 %135, 1
  %148 = and i64 %147, 4294967294
  %149 = or disjoint i64 %148, 1
  %150 = load i64, ptr %28, align 8
  %151 = icmp slt i64 %135, 1073741824
  %152 = select i1 %151, i64 %149, i64 0
  %153 = shl i64 %141, 3
  %154 = add i64 %150, %153
  %155 = inttoptr i64 %154 to ptr
  store i64 %152, ptr %155, align 8
  br label %129
156:
  store i64 7, ptr %10, align 8
  br label %157
157:
  %158 = load i64, ptr %81, align 8
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %162, label %829
162:
  %163 = load i64, ptr %66, align 8
  %164 = load i64, ptr %12, align 8
  %165 = icmp sgt i64 %163, %164
  br i1 %165, label %829, label %166
166:
  %167 = load i64, ptr %17, align 8
  %168 = load i64, ptr %74, align 8
  %169 = load i64, ptr %19, align 8
  %170 = add i64 %169, 120
  %171 = inttoptr i64 %170 to ptr
  %172 = load i64, ptr %171, align 8
  %173 = add i64 %169, 184
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = add nsw i64 %175, 1
  %177 = load i64, ptr %15, align 8
  %178 = icmp sgt i64 %172, %177
  %179 = zext i1 %178 to i64
  %180 = add nsw i64 %176, %179
  %181 = load i64, ptr %21, align 8
  %182 = add nsw i64 %181, %167
  %183 = load i64, ptr %23, align 8
  %184 = tail call i64 @llvm.smax.i64(i64 %183, i64 %180)
  %185 = load i64, ptr %25, align 8
  %186 = sub nsw i64 %172, %185
  br label %189
187:
  %188 = icmp eq i64 %191, 4
  br i1 %188, label %301, label %189
189:
  %190 = phi i64 [ 0, %166 ], [ %191, %187 ]
  %191 = add nuw nsw i64 %190, 1
  switch i64 %190, label %824 [
    i64 0, label %192
    i64 3, label %203
    i64 1, label %201
    i64 2, label %202
  ]
192:
  %193 = phi i64 [ %184, %203 ], [ %172, %201 ], [ %186, %202 ], [ %182, %189 ]
  %194 = shl nuw nsw i64 %190, 3
  %195 = add i64 %194, %3
  %196 = inttoptr i64 %195 to ptr
  store i64 %193, ptr %196, align 8
  %197 = add i64 %194, %26
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  %200 = icmp eq i64 %199, 0
  br i1 %200, label %187, label %204
201:
  br label %192
202:
  br label %192
203:
  br label %192
204:
  %205 = shl i64 %193, 1
  %206 = and i64 %205, 4294967294
  %207 = or disjoint i64 %206, 1
  %208 = load i64, ptr %28, align 8
  %209 = icmp slt i64 %193, 1073741824
  %210 = select i1 %209, i64 %207, i64 0
  %211 = shl i64 %199, 3
  %212 = add i64 %208, %211
  %213 = inttoptr i64 %212 to ptr
  store i64 %210, ptr %213, align 8
  br label %187
214:
  %215 = load i64, ptr %84, align 8
  %216 = add nsw i64 %215, %167
  store i64 %216, ptr %84, align 8
  %217 = load i64, ptr %85, align 8
  %218 = load i64, ptr %68, align 8
  %219 = inttoptr i64 %217 to ptr
  %220 = load i64, ptr %219, align 8
  %221 = add nsw i64 %220, %218
  store i64 %221, ptr %219, align 8
  %222 = load i64, ptr %86, align 8
  %223 = icmp slt i64 %222, 1
  br i1 %223, label %224, label %317
224:
  %225 = load i64, ptr %34, align 8
  %226 = load i64, ptr %89, align 8
  %227 = icmp eq i64 %226, 0
  br i1 %227, label %277, label %228
228:
  %229 = load i64, ptr %29, align 8
  %230 = load i64, ptr %91, align 8
  %231 = load i64, ptr %19, align 8
  %232 = add i64 %231, 168
  %233 = inttoptr i64 %232 to ptr
  %234 = load i64, ptr %233, align 8
  %235 = trunc i64 %234 to i32
  %236 = inttoptr i64 %230 to ptr
  store i32 %235, ptr %236, align 4
  %237 = trunc i64 %229 to i32
  %238 = add i64 %230, 4
  %239 = inttoptr i64 %238 to ptr
  store i32 %237, ptr %239, align 4
  %240 = add nsw i64 %230, 8
  %241 = add nsw i64 %226, -1
  %242 = icmp sgt i64 %226, 4
  br i1 %242, label %243, label %254
243:
  %244 = phi i64 [ %252, %243 ], [ 4, %228 ]
  %245 = phi i64 [ %244, %243 ], [ 0, %228 ]
  %246 = shl nsw i64 %245, 3
  %247 = add nsw i64 %246, %225
  %248 = add nsw i64 %246, %240
  %249 = inttoptr i64 %247 to ptr
  %250 = load <4 x i64>, ptr %249, align 8
  %251 = inttoptr i64 %248 to ptr
  store <4 x i64> %250, ptr %251, align 8
  %252 = add nuw nsw i64 %244, 4
  %253 = icmp slt i64 %252, %226
  br i1 %253, label %243, label %254
254:
  %255 = phi i64 [ 0, %228 ], [ %244, %243 ]
  %256 = and i64 %241, 2
  %257 = icmp eq i64 %256, 0
  br i1 %257, label %266, label %258
258:
  %259 = shl nsw i64 %255, 3
  %260 = add nsw i64 %259, %225
  %261 = add nsw i64 %259, %240
  %262 = inttoptr i64 %260 to ptr
  %263 = load <2 x i64>, ptr %262, align 8
  %264 = inttoptr i64 %261 to ptr
  store <2 x i64> %263, ptr %264, align 8
  %265 = or disjoint i64 %255, 2
  br label %266
266:
  %267 = phi i64 [ %265, %258 ], [ %255, %254 ]
  %268 = and i64 %241, 1
  %269 = icmp eq i64 %268, 0
  br i1 %269, label %277, label %270
270:
  %271 = shl i64 %267, 3
  %272 = add i64 %271, %225
  %273 = inttoptr i64 %272 to ptr
  %274 = load i64, ptr %273, align 8
  %275 = add i64 %271, %240
  %276 = inttoptr i64 %275 to ptr
  store i64 %274, ptr %276, align 8
  br label %277
277:
  %278 = load i64, ptr %89, align 8
  %279 = shl nsw i64 %278, 3
  %280 = load i64, ptr %66, align 8
  %281 = add nsw i64 %280, 1
  %282 = mul nsw i64 %279, %281
  %283 = load i64, ptr %91, align 8
  %284 = add nsw i64 %282, %283
  store i64 %284, ptr %91, align 8
  %285 = icmp eq i64 %167, 0
  br i1 %285, label %286, label %290
286:
  %287 = load i64, ptr %92, align 8
  %288 = icmp eq i64 %287, 0
  %289 = select i1 %288, i64 0, i64 8
  br label %290
290:
  %291 = phi i64 [ %289, %286 ], [ 0, %277 ]
  %292 = icmp eq i64 %314, 0
  br i1 %292, label %293, label %386
293:
  %294 = load i64, ptr %94, align 8
  %295 = shl nsw i64 %294, 1
  %296 = icmp eq i64 %294, 0
  %297 = select i1 %296, i64 %291, i64 %295
  br label %298
298:
  %299 = phi i64 [ %314, %301 ], [ %297, %293 ]
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %825, label %386
301:
  %302 = load i64, ptr %83, align 8
  store i64 %302, ptr %23, align 8
  %303 = inttoptr i64 %168 to ptr
  %304 = load i64, ptr %303, align 8
  %305 = load i64, ptr %29, align 8
  %306 = icmp slt i64 %305, 0
  %307 = select i1 %306, i64 0, i64 %304
  %308 = load i64, ptr %21, align 8
  %309 = add i64 %308, %167
  %310 = add i64 %309, %307
  store i64 %310, ptr %21, align 8
  %311 = load i64, ptr %5, align 8
  %312 = xor i64 %167, -1
  %313 = add i64 %311, %312
  store i64 %313, ptr %5, align 8
  %314 = load i64, ptr %10, align 8
  %315 = load i64, ptr %29, align 8
  %316 = icmp sgt i64 %315, -1
  br i1 %316, label %214, label %298
317:
  %318 = phi i64 [ %319, %317 ], [ 0, %214 ]
  %319 = add nuw nsw i64 %318, 1
  %320 = shl i64 %318, 3
  %321 = load i64, ptr %87, align 8
  %322 = add i64 %320, %168
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = add i64 %321, %320
  %326 = inttoptr i64 %325 to ptr
  %327 = load i64, ptr %326, align 8
  %328 = add nsw i64 %327, %324
  store i64 %328, ptr %326, align 8
  %329 = icmp eq i64 %222, %319
  br i1 %329, label %224, label %317
330:
  %331 = load i64, ptr %29, align 8
  %332 = load i64, ptr %95, align 8
  %333 = load i64, ptr %97, align 8
  %334 = icmp eq i64 %333, 0
  br i1 %334, label %335, label %341
335:
  %336 = add nsw i64 %331, 1
  %337 = load i64, ptr %99, align 8
  %338 = icmp eq i64 %336, %337
  %339 = load i64, ptr %98, align 8
  br i1 %338, label %340, label %378
340:
  store i64 %826, ptr %99, align 8
  br label %374
341:
  %342 = load i64, ptr %15, align 8
  %343 = icmp sgt i64 %826, %342
  br i1 %343, label %356, label %344
344:
  %345 = add nsw i64 %331, -1
  %346 = shl i64 %345, 2
  %347 = add i64 %346, %332
  %348 = inttoptr i64 %347 to ptr
  %349 = load i32, ptr %348, align 4
  %350 = shl i64 %331, 2
  %351 = add i64 %350, %332
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = icmp eq i32 %349, %353
  %355 = load i64, ptr %98, align 8
  br i1 %354, label %378, label %359
356:
  %357 = add nsw i64 %826, -1
  %358 = load i64, ptr %98, align 8
  br label %374
359:
  %360 = phi i64 [ %363, %359 ], [ %355, %344 ]
  %361 = phi i32 [ %372, %359 ], [ %353, %344 ]
  %362 = zext i32 %361 to i64
  %363 = add nsw i64 %360, -1
  store i64 %363, ptr %98, align 8
  %364 = add nsw i64 %362, -1
  %365 = shl nsw i64 %364, 2
  %366 = add i64 %365, %332
  %367 = inttoptr i64 %366 to ptr
  %368 = load i32, ptr %367, align 4
  %369 = shl nuw nsw i64 %362, 2
  %370 = add i64 %369, %332
  %371 = inttoptr i64 %370 to ptr
  %372 = load i32, ptr %371, align 4
  %373 = icmp eq i32 %368, %372
  br i1 %373, label %378, label %359
374:
  %375 = phi i64 [ %339, %340 ], [ %358, %356 ]
  %376 = phi i64 [ %336, %340 ], [ %357, %356 ]
  %377 = add nsw i64 %375, 1
  store i64 %377, ptr %98, align 8
  br label %378
378:
  %379 = phi i64 [ %355, %344 ], [ %339, %335 ], [ %377, %374 ], [ %363, %359 ]
  %380 = phi i64 [ %345, %344 ], [ %336, %335 ], [ %376, %374 ], [ %364, %359 ]
  store i64 %380, ptr %29, align 8
  %381 = load i64, ptr %100, align 8
  %382 = icmp sgt i64 %379, %381
  br i1 %382, label %386, label %383
383:
  %384 = load i64, ptr %25, align 8
  %385 = add nsw i64 %384, 1
  store i64 %385, ptr %25, align 8
  br label %386
386:
  %387 = phi i64 [ 1, %825 ], [ 0, %383 ], [ 3, %378 ], [ %299, %298 ], [ %314, %290 ]
  store i64 %387, ptr %10, align 8
  %388 = load i64, ptr %5, align 8
  %389 = icmp sgt i64 %388, 0
  br i1 %389, label %102, label %829
390:
  unreachable
391:
  %392 = load i64, ptr %19, align 8
  %393 = add i64 %392, 64
  %394 = inttoptr i64 %393 to ptr
  %395 = load i64, ptr %394, align 8
  %396 = inttoptr i64 %392 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = shl nsw i64 %397, 3
  %399 = load i64, ptr %29, align 8
  %400 = mul nsw i64 %398, %399
  %401 = add nsw i64 %400, %395
  %402 = icmp slt i64 %399, 0
  %403 = load i64, ptr %30, align 8
  %404 = load i64, ptr %12, align 8
  %405 = load i64, ptr %32, align 8
  %406 = icmp eq i64 %401, 0
  %407 = select i1 %402, i1 true, i1 %406
  br i1 %407, label %408, label %409
408:
  store i64 0, ptr %34, align 8
  store i64 %403, ptr %36, align 8
  br label %467
409:
  %410 = add i64 %405, 336
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = shl nsw i64 %412, 3
  %414 = add nsw i64 %413, %401
  store i64 %414, ptr %34, align 8
  store i64 %403, ptr %36, align 8
  store i64 %404, ptr %38, align 8
  %415 = load i64, ptr %34, align 8
  %416 = load i64, ptr %40, align 8
  %417 = add nsw i64 %416, 1
  store i64 %417, ptr %40, align 8
  %418 = icmp slt i64 %416, 256
  %419 = urem i64 %416, 61
  %420 = icmp eq i64 %419, 0
  %421 = or i1 %418, %420
  br i1 %421, label %422, label %785
422:
  %423 = load i64, ptr %32, align 8
  %424 = add i64 %423, 328
  %425 = inttoptr i64 %424 to ptr
  %426 = load i64, ptr %425, align 8
  %427 = load i64, ptr %42, align 8
  %428 = shl i64 %416, 3
  %429 = and i64 %428, 2040
  %430 = mul i64 %426, %429
  %431 = add nsw i64 %430, %427
  %432 = icmp slt i64 %426, 4
  br i1 %432, label %444, label %433
433:
  %434 = phi i64 [ %442, %433 ], [ 4, %422 ]
  %435 = phi i64 [ %434, %433 ], [ 0, %422 ]
  %436 = shl nsw i64 %435, 3
  %437 = add nsw i64 %436, %415
  %438 = add nsw i64 %436, %431
  %439 = inttoptr i64 %437 to ptr
  %440 = load <4 x i64>, ptr %439, align 8
  %441 = inttoptr i64 %438 to ptr
  store <4 x i64> %440, ptr %441, align 8
  %442 = add nuw nsw i64 %434, 4
  %443 = icmp sgt i64 %442, %426
  br i1 %443, label %444, label %433
444:
  %445 = phi i64 [ 0, %422 ], [ %434, %433 ]
  %446 = and i64 %426, 2
  %447 = icmp eq i64 %446, 0
  br i1 %447, label %456, label %448
448:
  %449 = shl nsw i64 %445, 3
  %450 = add nsw i64 %449, %415
  %451 = add nsw i64 %449, %431
  %452 = inttoptr i64 %450 to ptr
  %453 = load <2 x i64>, ptr %452, align 8
  %454 = inttoptr i64 %451 to ptr
  store <2 x i64> %453, ptr %454, align 8
  %455 = or disjoint i64 %445, 2
  br label %456
456:
  %457 = phi i64 [ %455, %448 ], [ %445, %444 ]
  %458 = and i64 %426, 1
  %459 = icmp eq i64 %458, 0
  br i1 %459, label %785, label %460
460:
  %461 = shl i64 %457, 3
  %462 = add i64 %461, %415
  %463 = inttoptr i64 %462 to ptr
  %464 = load i64, ptr %463, align 8
  %465 = add i64 %461, %431
  %466 = inttoptr i64 %465 to ptr
  store i64 %464, ptr %466, align 8
  br label %785
467:
  %468 = phi ptr [ %78, %785 ], [ %38, %408 ]
  %469 = phi i64 [ %791, %785 ], [ %404, %408 ]
  store i64 %469, ptr %468, align 8
  store i64 0, ptr %46, align 8
  %470 = load i64, ptr %48, align 8
  store i64 %470, ptr %50, align 8
  %471 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %472 = ptrtoint ptr %471 to i64
  %473 = load i64, ptr %32, align 8
  %474 = add i64 %473, 168
  %475 = inttoptr i64 %474 to ptr
  %476 = load i64, ptr %475, align 8
  %477 = sub nsw i64 %472, %476
  store i64 %477, ptr %52, align 8
  %478 = load i64, ptr %32, align 8
  %479 = load i64, ptr %34, align 8
  %480 = load i64, ptr %54, align 8
  %481 = icmp eq i64 %479, 0
  br i1 %481, label %482, label %488
482:
  %483 = load i64, ptr %60, align 8
  store i64 %480, ptr %56, align 8
  store i64 %483, ptr %58, align 8
  %484 = add i64 %478, 344
  %485 = inttoptr i64 %484 to ptr
  %486 = load i64, ptr %485, align 8
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %512, label %493
488:
  store i64 %479, ptr %56, align 8
  store i64 %480, ptr %58, align 8
  %489 = add i64 %478, 344
  %490 = inttoptr i64 %489 to ptr
  %491 = load i64, ptr %490, align 8
  %492 = icmp eq i64 %491, 0
  br i1 %492, label %512, label %498
493:
  %494 = add i64 %478, 320
  %495 = inttoptr i64 %494 to ptr
  %496 = load i64, ptr %495, align 8
  %497 = shl i64 %496, 2
  br label %507
498:
  %499 = add i64 %478, 320
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = shl i64 %501, 2
  %503 = add i64 %502, %479
  %504 = inttoptr i64 %503 to ptr
  %505 = load i32, ptr %504, align 4
  %506 = add i32 %505, 2
  br label %507
507:
  %508 = phi i64 [ %497, %493 ], [ %502, %498 ]
  %509 = phi i32 [ 3, %493 ], [ %506, %498 ]
  %510 = add i64 %508, %480
  %511 = inttoptr i64 %510 to ptr
  store i32 %509, ptr %511, align 4
  br label %512
512:
  store i64 1, ptr %62, align 8
  store i64 0, ptr %64, align 8
  store i64 0, ptr %66, align 8
  store i64 0, ptr %17, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 0, ptr %72, align 8
  %513 = add i64 %478, 400
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = icmp slt i64 %515, 1
  br i1 %516, label %792, label %517
517:
  %518 = phi i64 [ %519, %517 ], [ 0, %512 ]
  %519 = add nuw nsw i64 %518, 1
  %520 = shl i64 %518, 3
  %521 = load i64, ptr %74, align 8
  %522 = add i64 %521, %520
  %523 = inttoptr i64 %522 to ptr
  store i64 0, ptr %523, align 8
  %524 = icmp eq i64 %519, %515
  br i1 %524, label %792, label %517
525:
  store i64 0, ptr %46, align 8
  %526 = load i64, ptr %48, align 8
  store i64 %526, ptr %50, align 8
  %527 = load i64, ptr %32, align 8
  %528 = add i64 %527, 168
  %529 = inttoptr i64 %528 to ptr
  %530 = load i64, ptr %529, align 8
  %531 = sub nsw i64 %472, %530
  store i64 %531, ptr %52, align 8
  %532 = load i64, ptr %32, align 8
  %533 = load i64, ptr %34, align 8
  %534 = load i64, ptr %54, align 8
  %535 = icmp eq i64 %533, 0
  br i1 %535, label %536, label %542
536:
  %537 = load i64, ptr %60, align 8
  store i64 %534, ptr %56, align 8
  store i64 %537, ptr %58, align 8
  %538 = add i64 %532, 344
  %539 = inttoptr i64 %538 to ptr
  %540 = load i64, ptr %539, align 8
  %541 = icmp eq i64 %540, 0
  br i1 %541, label %566, label %547
542:
  store i64 %533, ptr %56, align 8
  store i64 %534, ptr %58, align 8
  %543 = add i64 %532, 344
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = icmp eq i64 %545, 0
  br i1 %546, label %566, label %552
547:
  %548 = add i64 %532, 320
  %549 = inttoptr i64 %548 to ptr
  %550 = load i64, ptr %549, align 8
  %551 = shl i64 %550, 2
  br label %561
552:
  %553 = add i64 %532, 320
  %554 = inttoptr i64 %553 to ptr
  %555 = load i64, ptr %554, align 8
  %556 = shl i64 %555, 2
  %557 = add i64 %556, %533
  %558 = inttoptr i64 %557 to ptr
  %559 = load i32, ptr %558, align 4
  %560 = add i32 %559, 2
  br label %561
561:
  %562 = phi i64 [ %551, %547 ], [ %556, %552 ]
  %563 = phi i32 [ 3, %547 ], [ %560, %552 ]
  %564 = add i64 %562, %534
  %565 = inttoptr i64 %564 to ptr
  store i32 %563, ptr %565, align 4
  br label %566
566:
  store i64 1, ptr %62, align 8
  store i64 0, ptr %64, align 8
  store i64 0, ptr %66, align 8
  store i64 0, ptr %17, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 0, ptr %72, align 8
  %567 = add i64 %532, 400
  %568 = inttoptr i64 %567 to ptr
  %569 = load i64, ptr %568, align 8
  %570 = icmp slt i64 %569, 1
  br i1 %570, label %803, label %571
571:
  %572 = phi i64 [ %573, %571 ], [ 0, %566 ]
  %573 = add nuw nsw i64 %572, 1
  %574 = shl i64 %572, 3
  %575 = load i64, ptr %74, align 8
  %576 = add i64 %575, %574
  %577 = inttoptr i64 %576 to ptr
  store i64 0, ptr %577, align 8
  %578 = icmp eq i64 %573, %569
  br i1 %578, label %803, label %571
579:
  %580 = load i64, ptr %44, align 8
  %581 = icmp eq i64 %580, 0
  br i1 %581, label %720, label %582
582:
  store i64 0, ptr %44, align 8
  %583 = add i64 %405, 336
  %584 = inttoptr i64 %583 to ptr
  %585 = load i64, ptr %584, align 8
  %586 = icmp eq i64 %585, 0
  br i1 %586, label %720, label %587
587:
  %588 = load i64, ptr %46, align 8
  %589 = icmp eq i64 %588, 0
  br i1 %589, label %590, label %720
590:
  %591 = load i64, ptr %66, align 8
  %592 = tail call i64 @llvm.smin.i64(i64 %404, i64 %591)
  %593 = load i64, ptr %32, align 8
  %594 = add i64 %593, 336
  %595 = inttoptr i64 %594 to ptr
  %596 = load i64, ptr %595, align 8
  %597 = add i64 %593, 328
  %598 = inttoptr i64 %597 to ptr
  %599 = load i64, ptr %598, align 8
  %600 = add i64 %599, %596
  %601 = shl i64 %600, 3
  %602 = load i64, ptr %50, align 8
  %603 = add nuw i64 %592, 31
  %604 = lshr i64 %603, 5
  %605 = icmp slt i64 %592, 1
  %606 = icmp eq i64 %604, 0
  %607 = select i1 %605, i1 true, i1 %606
  br i1 %607, label %720, label %608
608:
  %609 = shl nsw i64 %596, 3
  %610 = add i64 %609, %403
  %611 = add i64 %593, 368
  %612 = inttoptr i64 %611 to ptr
  %613 = add i64 %593, 312
  %614 = inttoptr i64 %613 to ptr
  %615 = add i64 %593, 360
  %616 = inttoptr i64 %615 to ptr
  %617 = add i64 %593, 352
  %618 = inttoptr i64 %617 to ptr
  %619 = add i64 %593, 320
  %620 = inttoptr i64 %619 to ptr
  br label %685
621:
  %622 = load i64, ptr %614, align 8
  %623 = load i64, ptr %616, align 8
  %624 = or i64 %623, %622
  %625 = load i64, ptr %618, align 8
  %626 = inttoptr i64 %625 to ptr
  %627 = tail call i64 %626(i64 %2, i64 %693, i64 %601, i64 %691, i64 %624)
  %628 = load i64, ptr %620, align 8
  %629 = shl i64 %628, 2
  %630 = add i64 %629, 8
  br label %631
631:
  %632 = phi i64 [ %630, %621 ], [ %601, %685 ]
  %633 = phi i64 [ %627, %621 ], [ %693, %685 ]
  %634 = icmp slt i64 %690, 1
  br i1 %634, label %683, label %696
635:
  %636 = add i64 %706, 432
  %637 = inttoptr i64 %636 to ptr
  %638 = load i64, ptr %637, align 8
  %639 = icmp slt i64 %638, 1
  br i1 %639, label %718, label %658
640:
  %641 = load i64, ptr %60, align 8
  store i64 %702, ptr %56, align 8
  store i64 %641, ptr %58, align 8
  %642 = load i64, ptr %50, align 8
  %643 = add i64 %706, 312
  %644 = inttoptr i64 %643 to ptr
  %645 = load i64, ptr %644, align 8
  %646 = load i64, ptr %76, align 8
  %647 = inttoptr i64 %646 to ptr
  %648 = tail call i64 %647(i64 %2, i64 %645)
  %649 = load i64, ptr %46, align 8
  %650 = icmp eq i64 %649, 0
  br i1 %650, label %651, label %657
651:
  %652 = load i64, ptr %50, align 8
  %653 = sub nsw i64 %652, %642
  %654 = freeze i64 %653
  %655 = ashr i64 %654, 2
  %656 = icmp slt i64 %655, 1
  br i1 %656, label %657, label %673
657:
  store i64 %642, ptr %50, align 8
  br label %718
658:
  %659 = phi i64 [ %660, %658 ], [ 0, %635 ]
  %660 = add nuw nsw i64 %659, 1
  %661 = shl i64 %659, 3
  %662 = add i64 %661, %716
  %663 = inttoptr i64 %662 to ptr
  %664 = load i64, ptr %663, align 8
  %665 = shl i64 %664, 2
  %666 = add i64 %665, %702
  %667 = inttoptr i64 %666 to ptr
  %668 = load i32, ptr %667, align 4
  %669 = shl i64 %659, 2
  %670 = add i64 %669, %705
  %671 = inttoptr i64 %670 to ptr
  store i32 %668, ptr %671, align 4
  %672 = icmp eq i64 %638, %660
  br i1 %672, label %718, label %658
673:
  %674 = phi i64 [ %675, %673 ], [ 0, %651 ]
  %675 = add nuw nsw i64 %674, 1
  %676 = shl i64 %674, 2
  %677 = add i64 %676, %642
  %678 = inttoptr i64 %677 to ptr
  %679 = load i32, ptr %678, align 4
  %680 = add i64 %676, %705
  %681 = inttoptr i64 %680 to ptr
  store i32 %679, ptr %681, align 4
  %682 = icmp eq i64 %675, %655
  br i1 %682, label %657, label %673
683:
  store i64 %602, ptr %50, align 8
  %684 = icmp sgt i64 %686, 1
  br i1 %684, label %685, label %720
685:
  %686 = phi i64 [ %604, %608 ], [ %688, %683 ]
  %687 = phi i64 [ 0, %608 ], [ %689, %683 ]
  %688 = add nsw i64 %686, -1
  %689 = add nuw i64 %687, 32
  %690 = sub nsw i64 %592, %687
  %691 = tail call i64 @llvm.smin.i64(i64 %690, i64 32)
  %692 = mul nsw i64 %687, %601
  %693 = add i64 %610, %692
  %694 = load i64, ptr %612, align 8
  %695 = icmp eq i64 %694, 0
  br i1 %695, label %631, label %621
696:
  %697 = phi i64 [ %699, %718 ], [ %691, %631 ]
  %698 = phi i64 [ %700, %718 ], [ 0, %631 ]
  %699 = add nsw i64 %697, -1
  %700 = add nuw nsw i64 %698, 1
  %701 = mul nsw i64 %698, %632
  %702 = add nsw i64 %701, %633
  %703 = add nuw nsw i64 %698, %687
  %704 = mul nsw i64 %703, %601
  %705 = add nsw i64 %704, %403
  %706 = load i64, ptr %32, align 8
  %707 = add i64 %706, 336
  %708 = inttoptr i64 %707 to ptr
  %709 = load i64, ptr %708, align 8
  %710 = shl i64 %709, 3
  %711 = add i64 %705, -8
  %712 = add i64 %711, %710
  %713 = inttoptr i64 %712 to ptr
  store i64 0, ptr %713, align 8
  %714 = add i64 %706, 424
  %715 = inttoptr i64 %714 to ptr
  %716 = load i64, ptr %715, align 8
  %717 = icmp eq i64 %716, 0
  br i1 %717, label %640, label %635
718:
  %719 = icmp samesign ugt i64 %697, 1
  br i1 %719, label %696, label %683
720:
  %721 = load i64, ptr %46, align 8
  %722 = icmp ne i64 %721, 0
  %723 = and i64 %721, 4
  %724 = icmp eq i64 %723, 0
  %725 = and i1 %722, %724
  br i1 %725, label %726, label %157
726:
  %727 = add i64 %405, 64
  %728 = inttoptr i64 %727 to ptr
  %729 = load i64, ptr %728, align 8
  %730 = icmp eq i64 %729, 0
  br i1 %730, label %731, label %156
731:
  store i64 0, ptr %46, align 8
  %732 = load i64, ptr %48, align 8
  store i64 %732, ptr %50, align 8
  %733 = load i64, ptr %32, align 8
  %734 = add i64 %733, 168
  %735 = inttoptr i64 %734 to ptr
  %736 = load i64, ptr %735, align 8
  %737 = sub nsw i64 %472, %736
  store i64 %737, ptr %52, align 8
  %738 = load i64, ptr %32, align 8
  %739 = load i64, ptr %34, align 8
  %740 = load i64, ptr %54, align 8
  %741 = icmp eq i64 %739, 0
  br i1 %741, label %742, label %748
742:
  %743 = load i64, ptr %60, align 8
  store i64 %740, ptr %56, align 8
  store i64 %743, ptr %58, align 8
  %744 = add i64 %738, 344
  %745 = inttoptr i64 %744 to ptr
  %746 = load i64, ptr %745, align 8
  %747 = icmp eq i64 %746, 0
  br i1 %747, label %772, label %753
748:
  store i64 %739, ptr %56, align 8
  store i64 %740, ptr %58, align 8
  %749 = add i64 %738, 344
  %750 = inttoptr i64 %749 to ptr
  %751 = load i64, ptr %750, align 8
  %752 = icmp eq i64 %751, 0
  br i1 %752, label %772, label %758
753:
  %754 = add i64 %738, 320
  %755 = inttoptr i64 %754 to ptr
  %756 = load i64, ptr %755, align 8
  %757 = shl i64 %756, 2
  br label %767
758:
  %759 = add i64 %738, 320
  %760 = inttoptr i64 %759 to ptr
  %761 = load i64, ptr %760, align 8
  %762 = shl i64 %761, 2
  %763 = add i64 %762, %739
  %764 = inttoptr i64 %763 to ptr
  %765 = load i32, ptr %764, align 4
  %766 = add i32 %765, 2
  br label %767
767:
  %768 = phi i64 [ %757, %753 ], [ %762, %758 ]
  %769 = phi i32 [ 3, %753 ], [ %766, %758 ]
  %770 = add i64 %768, %740
  %771 = inttoptr i64 %770 to ptr
  store i32 %769, ptr %771, align 4
  br label %772
772:
  store i64 1, ptr %62, align 8
  store i64 0, ptr %64, align 8
  store i64 0, ptr %66, align 8
  store i64 0, ptr %17, align 8
  store i64 0, ptr %68, align 8
  store i64 0, ptr %70, align 8
  store i64 0, ptr %72, align 8
  %773 = add i64 %738, 400
  %774 = inttoptr i64 %773 to ptr
  %775 = load i64, ptr %774, align 8
  %776 = icmp slt i64 %775, 1
  br i1 %776, label %815, label %777
777:
  %778 = phi i64 [ %779, %777 ], [ 0, %772 ]
  %779 = add nuw nsw i64 %778, 1
  %780 = shl i64 %778, 3
  %781 = load i64, ptr %74, align 8
  %782 = add i64 %781, %780
  %783 = inttoptr i64 %782 to ptr
  store i64 0, ptr %783, align 8
  %784 = icmp eq i64 %779, %775
  br i1 %784, label %815, label %777
785:
  %786 = add i64 %405, 448
  %787 = inttoptr i64 %786 to ptr
  %788 = load i64, ptr %787, align 8
  store i64 %788, ptr %44, align 8
  %789 = add i64 %405, 440
  %790 = inttoptr i64 %789 to ptr
  %791 = load i64, ptr %790, align 8
  br label %467
792:
  %793 = select i1 %407, i64 256, i64 264
  %794 = add i64 %793, %405
  %795 = inttoptr i64 %794 to ptr
  %796 = load i64, ptr %795, align 8
  %797 = load i64, ptr %76, align 8
  %798 = inttoptr i64 %797 to ptr
  %799 = tail call i64 %798(i64 %2, i64 %796)
  store i64 0, ptr %78, align 8
  %800 = load i64, ptr %46, align 8
  %801 = and i64 %800, 8
  %802 = icmp eq i64 %801, 0
  br i1 %802, label %579, label %525
803:
  %804 = load i64, ptr %80, align 8
  %805 = load i64, ptr %32, align 8
  %806 = add i64 %805, 224
  %807 = inttoptr i64 %806 to ptr
  %808 = load i64, ptr %807, align 8
  store i64 %808, ptr %80, align 8
  %809 = add i64 %405, 264
  %810 = inttoptr i64 %809 to ptr
  %811 = load i64, ptr %810, align 8
  %812 = load i64, ptr %76, align 8
  %813 = inttoptr i64 %812 to ptr
  %814 = tail call i64 %813(i64 %2, i64 %811)
  store i64 %804, ptr %80, align 8
  br label %579
815:
  store i64 2, ptr %46, align 8
  %816 = add i64 %405, 248
  %817 = inttoptr i64 %816 to ptr
  %818 = load i64, ptr %817, align 8
  %819 = inttoptr i64 %818 to ptr
  %820 = tail call i64 %819(i64 %2)
  %821 = load i64, ptr %46, align 8
  %822 = and i64 %821, 3
  %823 = icmp eq i64 %822, 0
  br i1 %823, label %157, label %156
824:
  unreachable
825:
  %826 = load i64, ptr %11, align 8
  %827 = load i64, ptr %25, align 8
  %828 = icmp eq i64 %826, %827
  br i1 %828, label %386, label %330
829:
  %830 = phi i64 [ 1, %4 ], [ 1, %102 ], [ 1, %386 ], [ 3, %105 ], [ 1, %157 ], [ 4, %162 ]
  ret i64 %830
}
define noundef i64 @measure_depths(ptr readonly %0, i64 %1, ptr %2, i64 %3) nounwind {
  %5 = icmp slt i64 %1, 1
  br i1 %5, label %21, label %15
6:
  %7 = zext i32 %19 to i64
  %8 = getelementptr i32, ptr %2, i64 %7
  %9 = load i32, ptr %8, align 4
  %10 = add i32 %9, 1
  br label %11
11:
  %12 = phi i32 [ %10, %6 ], [ 0, %15 ]
  %13 = getelementptr i32, ptr %2, i64 %16
  store i32 %12, ptr %13, align 4
  %14 = icmp eq i64 %1, %17
  br i1 %14, label %21, label %15
15:
  %16 = phi i64 [ %17, %11 ], [ 0, %4 ]
  %17 = add nuw nsw i64 %16, 1
  %18 = getelementptr i32, ptr %0, i64 %16
  %19 = load i32, ptr %18, align 4
  %20 = icmp eq i32 %19, -1
  br i1 %20, label %11, label %6
21:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
